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

  <artifactId>distribution</artifactId>
  <name>Regente archives</name>
  <description>What people install: target/regente-VERSION.tar.gz and .zip</description>

  <dependencies>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>cli</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>simulator-playground</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-micrometer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-testing</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-spring-boot-starter</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <properties>
    <!-- The built site, which release/make names. Other builds pack only the Markdown. -->
    <regente.site>target/no-site</regente.site>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <!-- the tests install the archive, so they run after it is made -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <phase>integration-test</phase>
            <configuration>
              <forkCount>1</forkCount>
              <systemPropertyVariables>
                <regente.version>${project.version}</regente.version>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <version>2.11.1</version>
        <executions>
          <execution>
            <id>third-party</id>
            <phase>${regente.archives.phase}</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <force>true</force>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>dev\.regente</excludedGroups>
              <outputDirectory>${project.build.directory}/notices</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- the list of all libraries in the archives, by which tools find those with known weaknesses -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>${regente.archives.phase}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <includeTestScope>false</includeTestScope>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <outputFormat>json</outputFormat>
              <outputName>regente-${project.version}.cdx</outputName>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>repository</id>
            <phase>${regente.archives.phase}</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>election-lib,election-kubernetes,election-micrometer,election-picocli,election-testing,election-spring-boot-starter,simulator-core,simulator,test-kit</includeArtifactIds>
              <outputDirectory>${project.build.directory}/repository</outputDirectory>
              <useRepositoryLayout>true</useRepositoryLayout>
              <copyPom>true</copyPom>
              <addParentPoms>true</addParentPoms>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>empty-repository</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- else a library of an older version or build would stay -->
                <delete dir="${project.build.directory}/repository"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>texts</id>
            <phase>${regente.archives.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="../../pom.xml" overwrite="true" tofile="${project.build.directory}/repository/dev/regente/regente/${project.version}/regente-${project.version}.pom"/>
                <copy file="../bom/pom.xml" overwrite="true" tofile="${project.build.directory}/repository/dev/regente/regente-bom/${project.version}/regente-bom-${project.version}.pom"/>
                <!-- an IDE shows the Javadoc from these -->
                <macrodef name="sources">
                  <attribute name="artifact"/>
                  <attribute name="module"/>
                  <sequential>
                    <jar basedir="../../@{module}/src/main/java" destfile="${project.build.directory}/repository/dev/regente/@{artifact}/${project.version}/@{artifact}-${project.version}-sources.jar" modificationtime="${project.build.outputTimestamp}"/>
                  </sequential>
                </macrodef>
                <sources artifact="election-lib" module="election-lib"/>
                <sources artifact="election-kubernetes" module="addons/kubernetes"/>
                <sources artifact="election-micrometer" module="addons/micrometer"/>
                <sources artifact="election-picocli" module="addons/picocli"/>
                <sources artifact="election-testing" module="addons/testing"/>
                <sources artifact="election-spring-boot-starter" module="addons/spring-boot"/>
                <sources artifact="simulator-core" module="simulator/core"/>
                <sources artifact="simulator" module="simulator/tools"/>
                <sources artifact="test-kit" module="simulator/test-kit"/>
                <!-- Maven prints a stack trace for each file that it fetches without a checksum -->
                <checksum algorithm="SHA-1" fileext=".sha1" forceoverwrite="true">
                  <fileset dir="${project.build.directory}/repository" includes="**/*.jar,**/*.pom"/>
                </checksum>
                <java classname="dev.regente.cli.Main" classpathref="maven.compile.classpath" failonerror="true" fork="true" output="${project.build.directory}/regente.bash">
                  <arg value="completion"/>
                </java>
                <java classname="dev.regente.cli.Main" classpathref="maven.compile.classpath" failonerror="true" fork="true">
                  <arg line="sim playground --out"/>
                  <arg file="${project.build.directory}/playground.html"/>
                  <arg value="--site"/>
                  <arg file="${project.build.directory}/playground"/>
                </java>
                <zip basedir="${project.build.directory}/playground" destfile="${project.build.directory}/regente-${project.version}-playground.zip"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>archives</id>
            <phase>${regente.archives.phase}</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>regente-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <recompressZippedFiles>false</recompressZippedFiles>
              <descriptors>
                <descriptor>src/main/assembly/archives.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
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
          <artifactId>test-support</artifactId>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
