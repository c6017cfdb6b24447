<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of Central Dogma, for the script "dogma". It is not a module, so that no build downloads it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.revtree</groupId>
  <artifactId>compared-dogma</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <version.dogma>0.61.0</version.dogma>
    <!-- The versions that this Central Dogma is built for. ZooKeeper would bring parts of an older Netty. -->
    <version.netty>4.1.91.Final</version.netty>
    <version.slf4j>1.7.36</version.slf4j>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${version.netty}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>com.linecorp.centraldogma</groupId>
      <artifactId>centraldogma-server</artifactId>
      <version>${version.dogma}</version>
    </dependency>
    <dependency>
      <!-- Its main class needs this optional dependency. -->
      <groupId>com.beust</groupId>
      <artifactId>jcommander</artifactId>
      <version>1.82</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${version.slf4j}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
