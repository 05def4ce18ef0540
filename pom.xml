<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.etcdprobe</groupId>
  <artifactId>etcd-probe-parent</artifactId>
  <version>0.2.0</version>
  <packaging>pom</packaging>
  <name>etcd-probe parent</name>
  <description>Tells whether a node's disk will take the etcd control plane down.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>probe-core</module>
    <module>fsync-bench</module>
    <module>etcd-watch</module>
    <module>etcd-logs</module>
    <module>net-preflight</module>
    <module>exporters</module>
    <module>probe-cli</module>
    <module>lab</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>

    <!-- Turns off the slowest checks for libraries that the checked code does not use, such as Mockito, Truth and
         Guava. -->
    <errorprone.off>-Xep:DirectInvocationOnMock:OFF -Xep:MockNotUsedInProduction:OFF -Xep:DoNotMock:OFF -Xep:TruthIncompatibleType:OFF -Xep:JUnit3TestNotRun:OFF -Xep:MissingFail:OFF -Xep:AssertThrowsMinimizer:OFF -Xep:FloggerArgumentToString:OFF -Xep:FloggerSplitLogStatement:OFF -Xep:FutureTransformAsync:OFF -Xep:ForOverride:OFF -Xep:LenientFormatStringValidation:OFF -Xep:ExpensiveLenientFormatString:OFF -Xep:PreconditionsInvalidPlaceholder:OFF -Xep:CheckNotNullMultipleTimes:OFF -Xep:JodaWithDurationAddedLong:OFF -Xep:PrivateSecurityContractProtoAccess:OFF -Xep:ASTHelpersSuggestions:OFF -Xep:MemoizeConstantVisitorStateLookups:OFF -Xep:TypeEquals:OFF</errorprone.off>

    <errorprone.options>-XepDisableWarningsInGeneratedCode -Xep:LongDoubleConversion:OFF -Xep:MixedMutabilityReturnType:OFF ${errorprone.off}</errorprone.options>
    <nullaway.options>-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec</nullaway.options>

    <!-- Compiling inside Maven's own JVM is faster than starting one for each module. -->
    <toolchain.jdk.mode>IfMatch</toolchain.jdk.mode>
    <!-- A Git revision. Spotless checks only the files that differ from it. -->
    <format.since>NONE</format.since>

    <!-- The tags of the unit tests to leave out, and the tags of the integration tests to run. -->
    <test.excluded>slow</test.excluded>
    <test.integration>smoke</test.integration>
    <!-- Whether a sweep takes only a sample of its cases. See Sweeps. -->
    <test.sample>false</test.sample>
    <!-- Whether the tests use only the etcd on the PATH. -->
    <test.oneVersion>false</test.oneVersion>
    <!-- Only probe-cli has smoke tests. -->
    <skipITs>true</skipITs>
    <!-- JaCoCo puts its agent here. -->
    <argLine/>
    <test.jvm>-XX:+UseSerialGC ${test.jit} -Xmx512m --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true</test.jvm>
    <!-- Short tests run faster without the optimizing JIT compiler (C2). -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>
    <!-- For longer tests. With less inlining, C2 finishes its work early enough to be of use. -->
    <test.jit.long>-XX:FreqInlineSize=50 -XX:InlineSmallCode=500</test.jit.long>
    <test.forks>2</test.forks>
    <!-- Starts the longest tests early: those in the packages trace, server and preflight. -->
    <test.order>reversealphabetical</test.order>
    <!-- A nightly test needs the machine to itself. -->
    <test.integrationForks>1</test.integrationForks>
    <!-- A developer's etcdctl variables must not apply to the test clusters. -->
    <test.unset>ETCDCTL_ENDPOINTS,ETCDCTL_CACERT,ETCDCTL_CERT,ETCDCTL_KEY,ETCDCTL_USER,ETCDCTL_PASSWORD</test.unset>

    <!-- Libraries -->
    <aircompressor.version>2.0.3</aircompressor.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.0</awaitility.version>
    <bcrypt.version>0.10.2</bcrypt.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <commons-numbers.version>1.3</commons-numbers.version>
    <commons-statistics.version>1.3</commons-statistics.version>
    <errorprone.version>2.54.0</errorprone.version>
    <fabric8.version>7.9.0</fabric8.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <grpc.version>1.86.0</grpc.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <httpcore5.version>5.5.1</httpcore5.version>
    <jackson.version>2.23.1</jackson.version>
    <jetcd.version>0.8.7</jetcd.version>
    <jqwik.version>1.9.3</jqwik.version>
    <json-schema-validator.version>1.5.9</json-schema-validator.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jline.version>4.6.0</jline.version>
    <jte.version>3.2.5</jte.version>
    <junit.version>5.14.5</junit.version>
    <netty.version>4.2.22.Final</netty.version>
    <nullaway.version>0.14.4</nullaway.version>
    <picocli.version>4.7.7</picocli.version>
    <simpleclient.version>0.16.0</simpleclient.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <!-- Surefire 3.7 and exec-maven-plugin 3.8 need Maven 3.9, and Debian 12 has 3.8. -->
    <surefire.version>3.6.1</surefire.version>
    <xz.version>1.13</xz.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-bom</artifactId>
        <version>2.0.20</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <!-- The release series that gRPC and jetcd's stubs were generated for. -->
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>3.25.9</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-grpc</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-numbers-fraction</artifactId>
        <version>${commons-numbers.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-numbers-gamma</artifactId>
        <version>${commons-numbers.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-distribution</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>simpleclient</artifactId>
        <version>${simpleclient.version}</version>
      </dependency>
      <dependency>
        <groupId>io.prometheus</groupId>
        <artifactId>simpleclient_common</artifactId>
        <version>${simpleclient.version}</version>
      </dependency>
      <dependency>
        <groupId>io.airlift</groupId>
        <artifactId>aircompressor</artifactId>
        <version>${aircompressor.version}</version>
      </dependency>
      <dependency>
        <groupId>gg.jte</groupId>
        <artifactId>jte-runtime</artifactId>
        <version>${jte.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>${commons-lang3.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5</artifactId>
        <version>${httpcore5.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tukaani</groupId>
        <artifactId>xz</artifactId>
        <version>${xz.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal</artifactId>
        <version>${jline.version}</version>
        <exclusions>
          <exclusion>
            <!-- JNI libraries for many platforms. The FFM provider needs none of them. -->
            <groupId>org.jline</groupId>
            <artifactId>jline-native</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal-ffm</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>at.favre.lib</groupId>
        <artifactId>bcrypt</artifactId>
        <version>${bcrypt.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>

      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-core</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-apps</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-model-batch</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>openshift-model-monitoring</artifactId>
        <version>${fabric8.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.6.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <!-- ./verify runs it. It is bound to no phase, because Maven itself must run on JDK 25 for it. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <ratchetFrom>${format.since}</ratchetFrom>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
                <include>src/dist/*.java</include>
                <include>build/*.java</include>
              </includes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <reflowLongStrings>true</reflowLongStrings>
                <reorderImports>true</reorderImports>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>properties-maven-plugin</artifactId>
          <version>1.2.1</version>
        </plugin>
        <plugin>
          <groupId>org.vafer</groupId>
          <artifactId>jdeb</artifactId>
          <version>1.15</version>
        </plugin>
        <plugin>
          <groupId>de.dentrassi.maven</groupId>
          <artifactId>rpm</artifactId>
          <version>1.13.0</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
          </configuration>
        </plugin>

        <plugin>
          <!-- *Test: hermetic tests, in parallel. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <excludedGroups>${test.excluded}</excludedGroups>
            <systemPropertyVariables>
              <test.sample>${test.sample}</test.sample>
            </systemPropertyVariables>
            <forkCount>${test.forks}</forkCount>
            <runOrder>${test.order}</runOrder>
            <argLine>@{argLine} ${test.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <excludedEnvironmentVariables>${test.unset}</excludedEnvironmentVariables>
            <environmentVariables>
              <ETCD_PROBE_HISTORY>off</ETCD_PROBE_HISTORY>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <!-- *IT: tests with real members, disks or child processes. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <runOrder>alphabetical</runOrder>
            <forkCount>${test.integrationForks}</forkCount>
            <argLine>@{argLine} ${test.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <excludedEnvironmentVariables>${test.unset}</excludedEnvironmentVariables>
            <environmentVariables>
              <ETCD_PROBE_HISTORY>off</ETCD_PROBE_HISTORY>
              <!-- Lets the nightly tests tell their own processes from others. See MachineLoad. -->
              <TEST_RUN_ID>${maven.build.timestamp}</TEST_RUN_ID>
            </environmentVariables>
            <groups>${test.integration}</groups>
            <systemPropertyVariables>
              <test.integration>${test.integration}</test.integration>
              <test.oneVersion>${test.oneVersion}</test.oneVersion>
            </systemPropertyVariables>
            <!-- Uses the classes instead of the jar, because the manifest of etcd-probe.jar adds libraries to the class
                 path. -->
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <properties>
              <!-- Only methods with @Concurrent run concurrently, and only within their class. -->
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 4
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = 4
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <!-- The default: the unit tests and the @Smoke tests. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <id>jdk-25</id>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,)</version>
                  <useJdk>${toolchain.jdk.mode}</useJdk>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -Dquick builds only the jars, for ./etcd-probe and the lab. Maven itself must run on JDK 25. The output has
           its own directory, so that the default build is not disturbed. -->
      <id>quick</id>
      <activation>
        <property>
          <name>quick</name>
        </property>
      </activation>
      <properties>
        <skipTests>true</skipTests>
        <maven.compiler.proc>none</maven.compiler.proc>
      </properties>
      <build>
        <directory>${project.basedir}/target/quick</directory>
      </build>
    </profile>
    <profile>
      <!-- For ./verify: leaves out the tests with @Sweep, and lets the other sweeps take a sample of their cases. -->
      <id>sample</id>
      <properties>
        <test.excluded>slow,sweep</test.excluded>
        <test.sample>true</test.sample>
      </properties>
    </profile>
    <profile>
      <!-- Adds static analysis, and the integration tests without @Nightly. Some of them also need -Pdist. -->
      <id>full</id>
      <properties>
        <test.integration>!nightly</test.integration>
        <test.integrationForks>2</test.integrationForks>
        <test.oneVersion>true</test.oneVersion>
        <skipITs>false</skipITs>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <version>3.7.0</version>
            <executions>
              <execution>
                <id>rules</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireMavenVersion>
                      <version>[3.8,)</version>
                    </requireMavenVersion>
                    <requirePluginVersions>
                      <phases>clean,verify</phases>
                    </requirePluginVersions>
                    <banDynamicVersions />
                    <dependencyConvergence />
                    <requireUpperBoundDeps />
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>exempt-tests</id>
                <phase>generate-test-sources</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${maven.multiModuleProjectDirectory}/build/lint</executable>
                  <arguments>
                    <argument>--error-prone</argument>
                    <argument>${project.basedir}/target/exempt-tests.args</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!-- The compiler runs for only seconds, so it is faster without the optimizing JIT (C2) and the
                     parallel collector. -->
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+UseSerialGC</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xlint:all,-processing,-classfile,-serial</arg>
                    <arg>-Xplugin:ErrorProne ${errorprone.options} ${nullaway.options}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <!-- The lab's tests use etcd-probe.jar, whose manifest names libraries that are elsewhere until it
                         is installed. -->
                    <arg>-Xlint:all,-processing,-classfile,-serial,-path</arg>
                    <!-- The path is relative to the module, because this option is split at spaces. -->
                    <arg>-Xplugin:ErrorProne ${errorprone.options} @target/exempt-tests.args</arg>
                  </compilerArgs>
                  <annotationProcessorPaths combine.self="override">
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>${errorprone.version}</version>
                    </path>
                  </annotationProcessorPaths>
                  <proc>none</proc>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- All unit tests, the integration tests with @Nightly or @AllVersions, and a coverage report in
           target/site/jacoco. Some tests also need -Pdist. -->
      <id>nightly</id>
      <properties>
        <test.excluded/>
        <test.integration>nightly | versions</test.integration>
        <skipITs>false</skipITs>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>io.etcdprobe.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the distribution and the packages. See probe-cli. -->
      <id>dist</id>
      <properties>
        <!-- Select a toolchain even if Maven already runs on JDK 25. Otherwise the exec plugin uses the java on the PATH. -->
        <toolchain.jdk.mode>Never</toolchain.jdk.mode>
      </properties>
    </profile>
    <profile>
      <!-- An integration test that is chosen by its name runs whatever its tags are. -->
      <id>one-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <test.integration/>
        <skipITs>false</skipITs>
      </properties>
    </profile>
  </profiles>
</project>
