<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.regente</groupId>
    <artifactId>regente</artifactId>
    <version>0.16.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>simulator-playground</artifactId>
  <name>Regente simulator for browsers</name>
  <description>The simulator's core as JavaScript; the launcher builds it when it is first asked for</description>

  <properties>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <teavm.version>0.16.0</teavm.version>
    <engine>${project.build.outputDirectory}/dev/regente/sim/playground/engine.js</engine>
  </properties>

  <!-- provided: whoever uses the script needs none of them -->
  <dependencies>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>simulator-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <version>${teavm.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <version>${teavm.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>engine</id>
            <phase>${regente.engine.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- a process of its own: the quick compiler alone needs half of the time -->
                <java classname="dev.regente.sim.playground.EngineCompiler" classpathref="maven.compile.classpath" failonerror="true" fork="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <!-- selects SerialGC, unless the environment names a collector -->
                  <jvmarg value="-XX:ActiveProcessorCount=1"/>
                  <arg file="${engine}"/>
                  <arg file="${project.build.directory}/engine.made-from"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <includes>
            <include>**/engine.js</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- see the parent -->
    <profile>
      <id>checks</id>
      <activation>
        <property>
          <name>!regente.lean</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.regente</groupId>
          <artifactId>simulator</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.regente</groupId>
          <artifactId>page-testing</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
