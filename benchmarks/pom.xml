<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.regente</groupId>
    <artifactId>regente</artifactId>
    <version>0.16.0-SNAPSHOT</version>
  </parent>

  <artifactId>benchmarks</artifactId>
  <name>Regente benchmarks</name>
  <description>The commands regente bench and regente sim bench</description>

  <properties>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-lib</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>test-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>sales-server</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>simulator-sales</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel</artifactId>
    </dependency>
  </dependencies>
</project>
