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

  <artifactId>all-reversed</artifactId>
  <description>All stores in the other order, with the BOM. Of two versions of a library at one depth, Maven selects the first.</description>

  <properties>
    <urls>rocksdb:${project.build.directory}/{tree} ${redis} ${redis}?client=lettuce ${cassandra} ${consul} ${etcd} ${postgres}</urls>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.revtree</groupId>
        <artifactId>revtree-bom</artifactId>
        <version>${revtree.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>consumers</groupId>
      <artifactId>inventory</artifactId>
      <version>1</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-rocksdb</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-redis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-consul</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-postgres</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-cassandra</artifactId>
    </dependency>
  </dependencies>
</project>
