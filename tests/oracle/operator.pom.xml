<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- The Flink Kubernetes operator, which says itself what it refuses. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>fctl.tests</groupId>
  <artifactId>operator</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-kubernetes-operator</artifactId><version>${release}</version></dependency>
    <dependency><groupId>org.apache.flink</groupId><artifactId>flink-kubernetes-standalone</artifactId><version>${release}</version></dependency>
  </dependencies>
</project>
