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

  <artifactId>labs</artifactId>
  <name>Regente labs</name>
  <description>Assignments that grade themselves</description>

  <properties>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>simulator</artifactId>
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
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- the labs themselves -->
        <directory>${project.basedir}/../../docs/labs</directory>
        <targetPath>labs</targetPath>
        <includes>
          <include>*/lab.yaml</include>
          <include>*/*.yaml</include>
          <include>*/en/*</include>
          <include>*/pt/*</include>
          <include>debugging*.md</include>
        </includes>
      </resource>
      <resource>
        <!-- the manual in a project in Python -->
        <directory>${project.basedir}/../../docs/course</directory>
        <targetPath>labs</targetPath>
        <includes>
          <include>python*.md</include>
        </includes>
      </resource>
      <resource>
        <!-- the documentation of the types that students use; the list is in ProjectLibrary -->
        <directory>${project.basedir}/../../election-lib/src/main/java</directory>
        <targetPath>sources</targetPath>
        <includes>
          <include>dev/regente/election/kernel/*.java</include>
          <include>dev/regente/election/protocol/ElectionNotice.java</include>
        </includes>
      </resource>
      <resource>
        <directory>${project.basedir}/../core/src/main/java</directory>
        <targetPath>sources</targetPath>
        <includes>
          <include>dev/regente/sim/algorithm/paper/AlgorithmKernel.java</include>
          <include>dev/regente/sim/algorithm/paper/CountedMessage.java</include>
          <include>dev/regente/sim/algorithm/paper/Sale.java</include>
          <include>dev/regente/sim/algorithm/paper/Setting.java</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- submissions are compared with the public solutions, of which archives have only the hashes -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>published</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="dev.regente.labs.grading.SimilarityDetector" classpathref="maven.compile.classpath" failonerror="true" fork="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg file="${project.build.outputDirectory}/dev/regente/labs/published.txt"/>
                  <arg file="${maven.multiModuleProjectDirectory}"/>
                  <arg value="simulator/labs/src/test/resources"/>
                  <arg value="docs/labs"/>
                  <arg value="election-lib/src/main/java/dev/regente/election/nomination"/>
                  <arg value="simulator/core/src/main/java/dev/regente/sim/algorithm/paper"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- the grader gives its class path to the JVMs of submissions -->
          <useManifestOnlyJar>false</useManifestOnlyJar>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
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
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer-junit</artifactId>
        </dependency>
        <dependency>
          <groupId>dev.regente</groupId>
          <artifactId>test-support</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
