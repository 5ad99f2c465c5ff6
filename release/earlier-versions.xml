<!--
  Projects name Regente's libraries with a version that an earlier build installed, such as 0.1.0-SNAPSHOT (releases 0.1.0 and 0.2.0). So that
  they still build, and get this version, "mvn install" and the repository in an archive lead from those names to the present ones.
  The name of a release, such as 0.4.0, leads there too, unless the repository has that release itself.
-->
<project xmlns:unless="ant:unless">
  <property name="repository" location="${settings.localRepository}"/>
  <macrodef name="relocate">
    <attribute name="from"/>
    <attribute name="version"/>
    <sequential>
      <local name="directory"/>
      <property name="directory" value="${repository}/dev/regente/@{from}/@{version}"/>
      <!-- an entry in it may say that the file is from elsewhere -->
      <delete file="${directory}/_remote.repositories"/>
      <echo file="${directory}/@{from}-@{version}.pom"><![CDATA[<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.regente</groupId>
  <artifactId>@{from}</artifactId>
  <version>@{version}</version>
  <packaging>pom</packaging>
  <distributionManagement>
    <relocation><version>${project.version}</version></relocation>
  </distributionManagement>
  <dependencyManagement><dependencies><dependency>
    <groupId>dev.regente</groupId>
    <artifactId>regente-bom</artifactId>
    <version>${project.version}</version>
    <type>pom</type>
    <scope>import</scope>
  </dependency></dependencies></dependencyManagement>
</project>
]]></echo>
    </sequential>
  </macrodef>
  <macrodef name="relocate-release">
    <attribute name="from"/>
    <attribute name="version"/>
    <sequential>
      <local name="files"/>
      <local name="isInstalled"/>
      <property name="files" value="${repository}/dev/regente/@{from}/@{version}/@{from}-@{version}"/>
      <condition property="isInstalled">
        <or>
          <available file="${files}.jar"/>
          <and>
            <available file="${files}.pom"/>
            <not><resourcecontains resource="${files}.pom" substring="&lt;relocation&gt;"/></not>
          </and>
        </or>
      </condition>
      <relocate from="@{from}" version="@{version}" unless:set="isInstalled"/>
    </sequential>
  </macrodef>
  <macrodef name="lead">
    <attribute name="from"/>
    <sequential>
      <relocate from="@{from}" version="0.1.0-SNAPSHOT"/>
      <relocate from="@{from}" version="0.3.0-SNAPSHOT"/>
      <relocate from="@{from}" version="0.4.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.4.0"/>
      <relocate from="@{from}" version="0.5.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.5.0"/>
      <relocate from="@{from}" version="0.6.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.6.0"/>
      <relocate from="@{from}" version="0.7.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.7.0"/>
      <relocate from="@{from}" version="0.8.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.8.0"/>
      <relocate from="@{from}" version="0.9.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.9.0"/>
      <relocate from="@{from}" version="0.10.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.10.0"/>
      <relocate from="@{from}" version="0.11.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.11.0"/>
      <relocate from="@{from}" version="0.12.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.12.0"/>
      <relocate from="@{from}" version="0.13.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.13.0"/>
      <relocate from="@{from}" version="0.14.0-SNAPSHOT"/>
      <relocate-release from="@{from}" version="0.14.0"/>
      <!-- release/make adds each release and its SNAPSHOT here -->
    </sequential>
  </macrodef>
  <lead from="regente-bom"/>
  <lead from="election-lib"/>
  <lead from="election-kubernetes"/>
  <lead from="election-micrometer"/>
  <lead from="election-picocli"/>
  <lead from="election-spring-boot-starter"/>
  <lead from="election-testing"/>
  <lead from="simulator"/>
  <lead from="simulator-core"/>
  <lead from="test-kit"/>
</project>
