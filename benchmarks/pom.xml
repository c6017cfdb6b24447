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

  <artifactId>benchmarks</artifactId>
  <name>Revtree benchmarks</name>
  <description>What Revtree costs, measured with JMH.</description>

  <properties>
    <!-- Only benchmarks/run needs the jar with all dependencies. -->
    <benchmarks.jar.skip>true</benchmarks.jar.skip>
    <!-- Classes of gRPC carry annotations whose own classes are not there. -->
    <javac.lint>-Xlint:all,-classfile,-processing,-serial,-requires-automatic,-requires-transitive-automatic</javac.lint>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>config-client</artifactId>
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
      <!-- For its stores over stores; the tests are not run here. -->
      <groupId>io.revtree</groupId>
      <artifactId>config-persistence-tck</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.assertj</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-memory</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-rocksdb</artifactId>
    </dependency>
    <dependency>
      <!-- The networked ones bring the bare clients that are measured beside them. -->
      <groupId>io.revtree</groupId>
      <artifactId>store-redis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.revtree</groupId>
      <artifactId>store-cassandra</artifactId>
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
      <artifactId>store-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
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
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${version.jmh}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <skip>${benchmarks.jar.skip}</skip>
              <outputFile>${project.build.directory}/benchmarks.jar</outputFile>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.revtree.benchmarks.Main</mainClass>
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
