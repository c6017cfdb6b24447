<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.revtree</groupId>
    <artifactId>revtree</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>revtree-spring-boot-starter</artifactId>
  <name>Revtree starter for Spring Boot</name>
  <description>A configuration tree as beans of Spring Boot.</description>

  <properties>
    <!-- Javadoc reads the class path: this is not a module, and depends on modules. -->
    <legacyMode>true</legacyMode>
    <!-- Coverage would change all classes of Spring while they load, which takes longer than the tests. -->
    <jacoco.skip>true</jacoco.skip>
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
      <groupId>io.revtree</groupId>
      <artifactId>config-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-rules</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-secrets</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-reconciler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>revtree-client-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-memory</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-postgres</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-metrics</artifactId>
      <exclusions>
        <exclusion>
          <!-- Boot's actuator brings it. -->
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-core</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>

    <!-- Optional dependencies of an application. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-webmvc</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-sql</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-jdbc</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-testcontainers</artifactId>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>examples</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-webmvc-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The clients of Revtree's stores, to see what Boot makes of them. -->
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-cassandra</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!--
        Only for the order of the build: the example service, which needs this module, must not run beside the server's
        tests in a browser. Its container adds a network interface, and Chromium then aborts all requests.
      -->
      <groupId>io.revtree</groupId>
      <artifactId>config-server</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-test</id>
            <goals>
              <goal>generate-test</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <!-- Writes the descriptions of the properties for editors. -->
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-configuration-processor</artifactId>
              <version>${version.spring-boot}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.revtree.spring</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
