<?xml version="1.0" encoding="UTF-8"?>
<!--
  The processor path of the profile "checks", for lint_java in parts.sh, which passes the versions of the root POM. That POM is not the
  parent, because it would give the linters the product's versions of Guava and protobuf.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.revtree</groupId>
  <artifactId>linters</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_core</artifactId>
      <version>${version.errorprone}</version>
    </dependency>
    <dependency>
      <groupId>com.uber.nullaway</groupId>
      <artifactId>nullaway</artifactId>
      <version>${version.nullaway}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>${version.plugin.dependency}</version>
      </plugin>
    </plugins>
  </build>
</project>
