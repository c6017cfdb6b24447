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

  <artifactId>all</artifactId>
  <description>All stores on one class path.</description>

  <properties>
    <urls>rocksdb:${project.build.directory}/{tree} ${redis} ${redis}?client=lettuce ${cassandra} ${consul} ${etcd} ${postgres}</urls>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-cassandra</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-consul</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-postgres</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-etcd</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-redis</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-rocksdb</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-core</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>consumers</groupId>
      <artifactId>inventory</artifactId>
      <version>1</version>
    </dependency>
  </dependencies>
</project>
