<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.etcdprobe</groupId>
    <artifactId>etcd-probe-parent</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>net-preflight</artifactId>
  <name>net-preflight</name>
  <description>Tests the network between future members, before etcd is installed.</description>

  <properties>
    <!-- Many of these tests wait for sockets and leave the CPUs idle. -->
    <test.forks>3</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>probe-core</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>probe-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>fsync-bench</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
