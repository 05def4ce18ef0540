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
  <artifactId>probe-core</artifactId>
  <name>probe-core</name>
  <description>Types for latency, stalls and verdicts, and the pure functions that evaluate them.</description>

  <properties>
    <!-- These tests run long enough to benefit from the optimizing JIT compiler (C2). -->
    <test.jit>${test.jit.long}</test.jit>
    <!-- The longest tests are in the package alert. If they ran last, the other fork would be idle. -->
    <test.order>alphabetical</test.order>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-numbers-fraction</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-numbers-gamma</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-statistics-distribution</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Test helpers for all modules, the lab and the benchmarks. -->
            <id>testing</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- The other modules need this jar to exist even if no tests are compiled. -->
              <skip>false</skip>
              <includes>
                <include>io/etcdprobe/testing/**</include>
                <include>io/etcdprobe/core/watch/judge/Samples*</include>
                <include>io/etcdprobe/core/watch/judge/Outages*</include>
                <include>io/etcdprobe/core/watch/history/PeerCopies*</include>
                <include>io/etcdprobe/core/watch/history/WatchedCluster*</include>
                <include>io/etcdprobe/core/watch/history/WeekBuilder*</include>
                <include>io/etcdprobe/core/watch/history/Tallies*</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
