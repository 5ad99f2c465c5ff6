<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>lab</groupId>
  <artifactId>LAB_NAME</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <repositories>
    <repository>
      <!-- Regente's classes, with sources and documentation -->
      <id>lib</id>
      <url>file://${project.basedir}/lib</url>
      <releases><checksumPolicy>ignore</checksumPolicy></releases>
      <snapshots><checksumPolicy>ignore</checksumPolicy></snapshots>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>dev.regente.labs</groupId>
      <artifactId>election-lib</artifactId>
      <version>REGENTE_VERSION</version>
    </dependency>
    <dependency>
      <groupId>dev.regente.labs</groupId>
      <artifactId>simulator-core</artifactId>
      <version>REGENTE_VERSION</version>
    </dependency>
  </dependencies>
</project>
