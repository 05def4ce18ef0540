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
  <artifactId>lab</artifactId>
  <name>lab</name>
  <description>Fault injection, benchmarks, traces, and the tests of the distribution. Not shipped.</description>

  <properties>
    <!-- Replaying the traces takes most of the time, and already uses all CPUs. -->
    <test.jit>${test.jit.long}</test.jit>
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <!-- Must come first. etcd-watch excludes the dependencies of jetcd's client, and Maven uses the first
           declaration. -->
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
    </dependency>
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
    </dependency>
    <dependency>
      <!-- The lab and the benchmarks start members with the test-jar above, which waits with Awaitility. -->
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>fsync-bench</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>etcd-watch</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>etcd-logs</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.etcdprobe</groupId>
      <artifactId>net-preflight</artifactId>
      <version>${project.version}</version>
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
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- Lets tests compare the metrics in the dashboard and the alert rules with the code that exports them. -->
      <groupId>io.etcdprobe</groupId>
      <artifactId>exporters</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- RecordingsTest runs the real commands. -->
      <groupId>io.etcdprobe</groupId>
      <artifactId>etcd-probe</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-simple</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Kubernetes and Prometheus Operator object types, for strict parsing of the manifests. -->
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-batch</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>openshift-model-monitoring</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- The integration tests run the finished distribution, so a parallel build must create it first. -->
      <id>dist</id>
      <dependencies>
        <dependency>
          <groupId>io.etcdprobe</groupId>
          <artifactId>etcd-probe</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
