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

  <artifactId>boot-3-server</artifactId>
  <description>Spring Boot 3.5 forces an older Jetty on the server: an error says so.</description>

  <properties>
    <version.junit>5.12.2</version.junit>
    <enforcer.skip>true</enforcer.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>3.5.16</version>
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
      <artifactId>config-server</artifactId>
      <version>${revtree.version}</version>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-memory</artifactId>
      <version>${revtree.version}</version>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>src/test/java</testSourceDirectory>
  </build>
</project>
