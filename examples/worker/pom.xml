<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>worker</artifactId>
  <version>1</version>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>
  <dependencies>
    <dependency>
      <groupId>dev.regente</groupId>
      <artifactId>election-lib</artifactId>
      <version>0.16.0-SNAPSHOT</version>
    </dependency>
    <!-- prints the library's log: warnings, and why a node is refused; or use the logger of your server -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
  <repositories>
    <!-- the library: in this folder if it is from Regente's archive; a clone of Regente installs it with Maven -->
    <repository>
      <id>regente</id>
      <url>file://${project.basedir}/repository</url>
    </repository>
  </repositories>
  <build>
    <plugins>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
