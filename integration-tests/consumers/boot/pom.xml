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

  <artifactId>boot</artifactId>
  <description>The starter and all stores, with the versions of libraries that Spring Boot selects.</description>

  <properties>
    <enforcer.skip>true</enforcer.skip>
    <urls>rocksdb:${project.build.directory}/{tree} ${redis} ${redis}?client=lettuce ${cassandra} ${consul} ${etcd} ${postgres}</urls>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${version.spring-boot}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-cassandra</artifactId>
    </dependency>
    <dependency>
      <groupId>consumers</groupId>
      <artifactId>inventory</artifactId>
      <version>1</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>revtree-spring-boot-starter</artifactId>
      <version>${revtree.version}</version>
    </dependency>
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
      <artifactId>store-etcd</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-postgres</artifactId>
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
  </dependencies>

  <build>
    <testSourceDirectory>src/test/java</testSourceDirectory>
  </build>
</project>
