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

  <artifactId>config-core</artifactId>
  <name>Revtree core</name>
  <description>The configuration tree: schema, paths, revisions, transactions and history.</description>

  <properties>
    <!-- The tests of this module take the longest. Two JVMs share their classes. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-persistence-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
      <exclusions>
        <exclusion>
          <!-- Gson brings a newer one. -->
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-persistence-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-memory</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-rocksdb</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.flipkart.zjsonpatch</groupId>
      <artifactId>zjsonpatch</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate</id>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
          <execution>
            <id>generate-test</id>
            <goals>
              <goal>generate-test</goal>
            </goals>
            <configuration>
              <importPaths>
                <importPath>${project.basedir}/src/main/proto</importPath>
              </importPaths>
            </configuration>
          </execution>
          <execution>
            <!-- The samples as a descriptor set, for programs without generated classes. It runs each time, so it writes no Java. -->
            <id>descriptors</id>
            <goals>
              <goal>generate-test</goal>
            </goals>
            <configuration>
              <skip>${protobuf.test.skip}</skip>
              <javaEnabled>false</javaEnabled>
              <registerAsCompilationRoot>false</registerAsCompilationRoot>
              <outputDescriptorFile>${project.build.testOutputDirectory}/samples.desc</outputDescriptorFile>
              <outputDescriptorIncludeImports>true</outputDescriptorIncludeImports>
              <importPaths>
                <importPath>${project.basedir}/src/main/proto</importPath>
              </importPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The tests of whole trees and of histories, for authors of other stores. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <excludes>
                <!-- It would fix the seeds of their own properties. -->
                <exclude>META-INF/services/net.jqwik.*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Simulations have stores fail ten thousands of times, and each time somebody watches. -->
            <org.slf4j.simpleLogger.log.io.revtree.watch>error</org.slf4j.simpleLogger.log.io.revtree.watch>
            <org.slf4j.simpleLogger.log.io.revtree.watch.BranchWatchers>warn</org.slf4j.simpleLogger.log.io.revtree.watch.BranchWatchers>
            <org.slf4j.simpleLogger.log.io.revtree.deadline>error</org.slf4j.simpleLogger.log.io.revtree.deadline>
            <org.slf4j.simpleLogger.log.io.revtree.deadline.Keeper>warn</org.slf4j.simpleLogger.log.io.revtree.deadline.Keeper>
            <org.slf4j.simpleLogger.log.io.revtree.deadline.Settler>warn</org.slf4j.simpleLogger.log.io.revtree.deadline.Settler>
            <org.slf4j.simpleLogger.log.io.revtree.lease>error</org.slf4j.simpleLogger.log.io.revtree.lease>
            <org.slf4j.simpleLogger.log.io.revtree.ledger>error</org.slf4j.simpleLogger.log.io.revtree.ledger>
            <org.slf4j.simpleLogger.log.io.revtree.index>error</org.slf4j.simpleLogger.log.io.revtree.index>
            <org.slf4j.simpleLogger.log.io.revtree.ScheduledPruning>info</org.slf4j.simpleLogger.log.io.revtree.ScheduledPruning>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The plugin would add the packages that are exported to named modules. They are internal. -->
          <sourceFileIncludes>
            <include>module-info.java</include>
            <include>io/revtree/*.java</include>
            <include>io/revtree/folder/*.java</include>
            <include>io/revtree/options/*.java</include>
            <include>io/revtree/spi/*.java</include>
            <include>io/revtree/status/*.java</include>
          </sourceFileIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- The code generated for groups uses what protobuf itself has deprecated. -->
                <arg>-Xlint:-deprecation</arg>
              </compilerArgs>
              <showDeprecation>false</showDeprecation>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <!-- In these tiers the simulations run for minutes, so the optimizing compiler pays. -->
  <profiles>
    <profile>
      <id>ci</id>
      <properties>
        <test.jvm.brief>${test.jvm.optimized} ${test.jvm.collector}</test.jvm.brief>
      </properties>
    </profile>
    <profile>
      <id>full</id>
      <properties>
        <test.jvm.brief>${test.jvm.optimized} ${test.jvm.collector}</test.jvm.brief>
      </properties>
    </profile>
  </profiles>
</project>
