"""Prints src/flink/pyflink/names.tsv. Each argument is a directory with one release of PyFlink, and has the name of that release."""

import importlib
import multiprocessing
import sys
from collections import defaultdict
from pathlib import Path

PACKAGES = ["common", "datastream", "table"]


def import_modules(release):
    """Imports every module, because PyFlink adds some names only at run time."""
    sys.path.insert(0, str(release))
    files = [file for package in PACKAGES for file in (release / "pyflink" / package).rglob("*.py")]
    paths = [".".join(file.relative_to(release).with_suffix("").parts).replace(".__init__", "") for file in files]
    return [importlib.import_module(path) for path in paths]


def importable_names(release):
    """Each module has the name `*`."""
    return [(module.__name__, name) for module in import_modules(release) for name in dir(module) + ["*"] if not name.startswith("_")]


def versions_of_items(find_items, directories):
    """Calls `find_items` in a new process for each release. Returns the versions that have each item."""
    releases = [Path(directory) for directory in directories]
    with multiprocessing.Pool(2, maxtasksperchild=1) as pool:
        found = pool.map(find_items, releases, chunksize=1)

    versions = defaultdict(set)
    for release, items in zip(releases, found):
        for item in items:
            versions[item].add(tuple(int(number) for number in release.name.split(".")[:2]))
    return versions


def main():
    rows = defaultdict(list)
    for (module, name), known in sorted(versions_of_items(importable_names, sys.argv[1:]).items()):
        rows[module, min(known), max(known)].append(name)

    print("# What a job can import from PyFlink. Written by `tests/run pyflink`.")
    print("# module, first version, last version, names")
    for (module, first, last), names in sorted(rows.items()):
        print(module, "%d.%d" % first, "%d.%d" % last, " ".join(names), sep="\t")


if __name__ == "__main__":
    main()
