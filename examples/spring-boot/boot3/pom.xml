<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <!-- The same application and its tests with Spring Boot 3. -->
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>3.5.16</version>
    <relativePath/>
  </parent>

  <groupId>com.example</groupId>
  <artifactId>invoices-boot3</artifactId>
  <version>1</version>
  <name>Regente example for Spring Boot 3</name>

  <properties>
    <java.version>25</java.version>
    <regente.version>0.16.0-SNAPSHOT</regente.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-spring-boot-starter</artifactId>
      <version>${regente.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-web</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-testing</artifactId>
      <version>${regente.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- only for FreePorts, which needs none of the kit's dependencies -->
      <groupId>dev.regente</groupId>
      <artifactId>test-kit</artifactId>
      <version>${regente.version}</version>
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
    <sourceDirectory>../src/main/java</sourceDirectory>
    <testSourceDirectory>../src/test/java</testSourceDirectory>
    <resources>
      <resource>
        <directory>../src/main/resources</directory>
      </resource>
    </resources>
  </build>
</project>
