<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.etcdprobe</groupId>
    <artifactId>etcd-probe-parent</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>exporters-tests</artifactId>
  <packaging>pom</packaging>
  <name>exporters, tests</name>
  <description>Runs the tests beside this file, so that no module waits for them.</description>

  <properties>
    <!-- The target folder is that of the module beside it. -->
    <maven.clean.skip>true</maven.clean.skip>
    <test.phase>test</test.phase>
    <!-- These mostly compute, and one process warms up once. -->
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <!-- Its dependencies are taken from here, its classes from the folder. -->
      <groupId>io.etcdprobe</groupId>
      <artifactId>exporters</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>probe-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
