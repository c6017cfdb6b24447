<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>consumers</groupId>
    <artifactId>consumers</artifactId>
    <version>1</version>
  </parent>

  <artifactId>redis</artifactId>
  <description>The store alone. Its POM excludes libraries of its client, and another store could hide that one is missing.</description>

  <properties>
    <urls>${redis} ${redis}?client=lettuce</urls>
  </properties>

  <dependencies>
    <dependency>
      <groupId>consumers</groupId>
      <artifactId>inventory</artifactId>
      <version>1</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-core</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-redis</artifactId>
      <version>${revtree.version}</version>
    </dependency>
  </dependencies>
</project>
