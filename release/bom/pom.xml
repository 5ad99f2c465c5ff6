<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- Without a parent: whoever imports this gets the versions below, and not those of the libraries that we are built with. -->
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.regente</groupId>
  <artifactId>regente-bom</artifactId>
  <version>0.16.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Regente versions</name>
  <description>Versions of the library and its add-ons that belong together</description>

  <!-- release/bundle adds the address of the project, from release/owner.properties. -->
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Regente developers</name>
    </developer>
  </developers>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>election-lib</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>election-kubernetes</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>election-micrometer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>election-picocli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>election-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>election-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>simulator-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>simulator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.regente</groupId>
        <artifactId>test-kit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
