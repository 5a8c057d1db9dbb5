<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.parley</groupId>
  <artifactId>parley</artifactId>
  <version>1.5.0</version>
  <packaging>pom</packaging>
  <name>Parley</name>
  <description>A replicated key-value and configuration store over HTTP that agrees through ZooKeeper</description>

  <modules>
    <module>store</module>
    <module>coordination</module>
    <module>http/client</module>
    <module>http/spring-boot-starter</module>
    <module>http/server</module>
    <module>http/node</module>
    <module>http/cli</module>
    <module>http/system-tests</module>
    <module>consistency-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- The same sources give the same bytes in the jars. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- Runs the build's own Java programs. -->
    <build.java>${java.home}/bin/java</build.java>

    <archunit.version>1.5.1</archunit.version>
    <axe.version>4.6.3</axe.version>
    <awaitility.version>4.4.1</awaitility.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <cron-utils.version>9.2.1</cron-utils.version>
    <curator.version>5.9.0</curator.version>
    <error-prone.version>2.54.0</error-prone.version>
    <eclipse-collections.version>13.0.0</eclipse-collections.version>
    <guava.version>33.8.0-jre</guava.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <javalin.version>7.3.0</javalin.version>
    <jimfs.version>1.3.2</jimfs.version>
    <!-- The newest patch of the minor version that Javalin uses. -->
    <jetty.version>12.1.16</jetty.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <kotlin.version>2.5.0</kotlin.version>
    <kubernetes-client.version>8.0.0</kubernetes-client.version>
    <logback.version>1.6.10</logback.version>
    <lz4.version>1.17.1</lz4.version>
    <mapdb.version>3.1.0</mapdb.version>
    <metrics.version>4.2.40</metrics.version>
    <netty.version>4.1.142.Final</netty.version>
    <nimbus.version>11.0</nimbus.version>
    <nullaway.version>0.14.4</nullaway.version>
    <picocli.version>4.7.7</picocli.version>
    <playwright.version>1.66.1</playwright.version>
    <protobuf.version>4.37.1</protobuf.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <snappy.version>1.1.10.13</snappy.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <tomlj.version>2.2.0</tomlj.version>
    <!-- ConsoleFile names this version, too. -->
    <yaml-js.version>2.3.1</yaml-js.version>
    <zookeeper.version>3.10.0</zookeeper.version>

    <!--
      The profile "extended" runs the tests that need more than a JDK (the tag "extended") or that take long (the tag "slow"). Those that
      repeat what other tests check also need the profile "exhaustive".
    -->
    <test.exhaustive>false</test.exhaustive>
    <test.excluded.repetitions>exhaustive</test.excluded.repetitions>
    <test.tags/>
    <test.excluded.tags>extended,slow</test.excluded.tags>
    <!-- Many tests wait for nodes that they started, so this is more than the two cores of CI. -->
    <test.processes>4</test.processes>
    <!-- Most slow classes then come before the quick ones, so that no process waits long for another one's last class. -->
    <test.order>reversealphabetical</test.order>
    <!--
      Tests run much code a few times each, so the JVM's optimizing compiler costs more processor time than it saves. Bytecode is verified
      where the launcher starts the program, and not again in every test process. Without that compiler, the JVM would choose a small cache
      for compiled code, whose cleaning takes full collections.
    -->
    <test.jvm.arguments.more>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.jvm.arguments.more>
    <!--
      MapDB unmaps files through sun.misc.Unsafe, and Jetty and ZooKeeper load native code. The JVM would warn about both on every start.
      The first flag is for macOS, whose JVM does not know the option for huge pages.
    -->
    <test.jvm.arguments>-XX:+IgnoreUnrecognizedVMOptions --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:MetaspaceSize=192m -Xmx1g -Djava.net.preferIPv4Stack=true -Duser.timezone=UTC</test.jvm.arguments>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.cronutils</groupId>
        <artifactId>cron-utils</artifactId>
        <version>${cron-utils.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus.version}</version>
      </dependency>
      <dependency>
        <!-- Even patch releases change verdicts. StableKeywords and StableFormats keep those of stored schemas. -->
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>3.0.9</version>
        <exclusions>
          <!-- Schemas are JSON here. -->
          <exclusion>
            <groupId>tools.jackson.dataformat</groupId>
            <artifactId>jackson-dataformat-yaml</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.ethlo.time</groupId>
        <artifactId>itu</artifactId>
        <version>1.17.0</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!--
        ZooKeeper is built for Netty 4.1. Netty 4.2 verifies host names even where ZooKeeper is told not to, so a node can no longer connect
        to its own server with TLS (ZooKeeperTlsTest). Only a property that weakens Netty's default for the whole JVM would avoid that.
      -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- Javalin brings an older patch of Jetty, whose modules must all have one version. -->
      <dependency>
        <groupId>org.eclipse.jetty</groupId>
        <artifactId>jetty-bom</artifactId>
        <version>${jetty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.eclipse.jetty.ee10</groupId>
        <artifactId>jetty-ee10-bom</artifactId>
        <version>${jetty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- MapDB and Javalin are written in Kotlin and bring different versions of its library. -->
      <dependency>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-bom</artifactId>
        <version>${kotlin.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client-bom</artifactId>
        <version>${kubernetes-client.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-store</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-coordination</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-coordination</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-http</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-node</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.parley</groupId>
        <artifactId>parley-cli</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
        <scope>test</scope>
      </dependency>

      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <exclusion>
            <groupId>ch.qos.logback</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <!-- ZooKeeper needs this library only for SRV records, and it would compete with Parley's resolver of host names. -->
          <exclusion>
            <groupId>dnsjava</groupId>
            <artifactId>dnsjava</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The in-process server needs these two, and ZooKeeper's POM does not bring them. -->
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${metrics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-framework</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-client</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-recipes</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <exclusion>
            <groupId>org.apache.zookeeper</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>

      <dependency>
        <groupId>org.mapdb</groupId>
        <artifactId>mapdb</artifactId>
        <version>${mapdb.version}</version>
        <exclusions>
          <exclusion>
            <groupId>net.jpountz.lz4</groupId>
            <artifactId>lz4</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- The maintained fork of the abandoned library that MapDB asks for. MapDB uses only its xxHash. -->
      <dependency>
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>${lz4.version}</version>
      </dependency>
      <!--
        MapDB asks for ranges of these; a range is resolved anew on every machine. Its range for Eclipse Collections ends below 11, but
        the format of its files does not depend on that library (ReleasedLogTailTest).
      -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.collections</groupId>
        <artifactId>eclipse-collections-api</artifactId>
        <version>${eclipse-collections.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.collections</groupId>
        <artifactId>eclipse-collections</artifactId>
        <version>${eclipse-collections.version}</version>
      </dependency>
      <dependency>
        <groupId>org.eclipse.collections</groupId>
        <artifactId>eclipse-collections-forkjoin</artifactId>
        <version>${eclipse-collections.version}</version>
      </dependency>
      <dependency>
        <groupId>io.javalin</groupId>
        <artifactId>javalin</artifactId>
        <version>${javalin.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.jimfs</groupId>
        <artifactId>jimfs</artifactId>
        <version>${jimfs.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <!-- Jackson's TOML parser silently drops digits from integers of 19 digits. -->
      <dependency>
        <groupId>org.tomlj</groupId>
        <artifactId>tomlj</artifactId>
        <version>${tomlj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>

      <!-- Drives the browser that is installed; it brings none, but 200 MB of a runtime for every platform. -->
      <dependency>
        <groupId>com.microsoft.playwright</groupId>
        <artifactId>playwright</artifactId>
        <version>${playwright.version}</version>
      </dependency>
      <!-- Rules for pages that everybody can read, which tests run in the browser. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>axe-core</artifactId>
        <version>${axe.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>yaml</artifactId>
        <version>${yaml-js.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.testcontainers</groupId>
        <artifactId>testcontainers</artifactId>
        <version>${testcontainers.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!--
                processing: claims about annotations that no processor wants, which is every annotation here.
                classfile, path: complaints about the class files and manifests of libraries, which we cannot mend.
              -->
              <arg>-Xlint:all,-processing,-classfile,-path</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- Surefire puts the number of the process here, and nothing among its system properties. -->
            <argLine>${test.jvm.arguments} ${test.jvm.arguments.more} -Dtest.process=${surefire.forkNumber}</argLine>
            <forkCount>${test.processes}</forkCount>
            <runOrder>${test.order}</runOrder>
            <!-- Only classes that are annotated with @Execution(CONCURRENT), whose tests mostly wait, run several of them at a time. -->
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.config.executor-service = WORKER_THREAD_POOL
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = 4
              </configurationParameters>
            </properties>
            <systemPropertyVariables>
              <test.classes>${project.build.testOutputDirectory}</test.classes>
              <test.tags.not.run>${test.excluded.tags}</test.tags.not.run>
              <test.exhaustive>${test.exhaustive}</test.exhaustive>
              <!-- Without this, a mock's streamed response can wait 40 ms for TCP's delayed acknowledgement. -->
              <sun.net.httpserver.nodelay>true</sun.net.httpserver.nodelay>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
            <!-- What a test prints goes to target/surefire-reports; the console shows results. -->
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <excludedGroups>${test.excluded.tags}</excludedGroups>
            <groups>${test.tags}</groups>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <!-- With maven.test.skip, which the launcher sets, Maven still resolves the test jars of other modules, so they must exist. -->
            <skip>false</skip>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <!-- Users do not have the parent POM, so the jar and the archive get a POM that stands alone. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
          <executions>
            <execution>
              <phase>prepare-package</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
              <configuration>
                <flattenMode>oss</flattenMode>
                <outputDirectory>${project.build.directory}</outputDirectory>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
                <include>.mvn/build/*.java</include>
              </includes>
              <palantirJavaFormat>
                <!-- Newer versions lay out switch expressions and lambdas differently, which would rewrite the older files. -->
                <version>2.81.0</version>
              </palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>know-the-tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Parley needs Maven 3.10 or newer. Run ./mvnw, which downloads that version.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Parley needs JDK 25 or newer. Install one, and run ./mvnw, which finds it.</message>
                </requireJavaVersion>
                <requirePluginVersions/>
                <bannedDependencies>
                  <excludes>
                    <exclude>log4j:log4j</exclude>
                    <exclude>net.jpountz.lz4:lz4</exclude>
                    <exclude>commons-logging:commons-logging</exclude>
                    <exclude>org.slf4j:slf4j-simple</exclude>
                  </excludes>
                  <!-- Spring logs through this library. The starter only compiles against Spring, and ships none of it. -->
                  <includes>
                    <include>commons-logging:commons-logging:*:jar:provided</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- CI compiles with JDK 25. A newer compiler has new warnings, which must not keep a user from building Parley. -->
    <profile>
      <id>tested-compiler</id>
      <activation>
        <jdk>(,26)</jdk>
      </activation>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
    </profile>
    <!-- Runs the tests that ./mvnw verify leaves out, and only those: ./mvnw verify -Pextended -->
    <profile>
      <id>extended</id>
      <properties>
        <!-- A cluster and its clients use processor time for as long as they run, so more tests at once take longer in all. -->
        <test.processes>2</test.processes>
        <skip.prerequisites>false</skip.prerequisites>
        <test.tags>extended,slow</test.tags>
        <test.excluded.tags>${test.excluded.repetitions}</test.excluded.tags>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>check-prerequisites</id>
                <phase>validate</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/.ci/check-prerequisites</executable>
                  <skip>${skip.prerequisites}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Adds the repetitions to either kind of tests: all seeds, all earlier releases, and the tests with the tag "exhaustive". -->
    <profile>
      <id>exhaustive</id>
      <properties>
        <test.exhaustive>true</test.exhaustive>
        <test.excluded.repetitions/>
      </properties>
    </profile>
    <!-- A test that is named with -Dtest runs whatever its tag is, and modules without that test do not fail. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.tags/>
        <test.excluded.tags/>
        <skip.prerequisites>true</skip.prerequisites>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <!--
      .ci/test uses this profile, which compiles only the classes that StaleClasses has deleted. The profile has a directory of its own,
      because StaleClasses must know what every class in that directory was compiled against.
    -->
    <profile>
      <id>quick</id>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
        <!-- The enforcer's rules and the libraries' licence files matter only for the jar. -->
        <enforcer.skip>true</enforcer.skip>
        <mdep.skip>true</mdep.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/quick</directory>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>delete-stale-classes</id>
                <inherited>false</inherited>
                <phase>initialize</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${build.java}</executable>
                  <arguments>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>${project.basedir}/.mvn/build/StaleClasses.java</argument>
                    <argument>${project.basedir}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!--
      .ci/lint/run uses this profile to check all sources with Error Prone, and the main sources with NullAway too. The checks triple the time
      of a compilation. They have a directory of their own, so that classes from another build never count as checked.

      The classes in unchecked.for.null are older than NullAway's check and have findings. The list may only get shorter. Comments break its
      lines, because the compiler wants it without blanks.
    -->
    <profile>
      <id>error-prone</id>
      <properties>
        <set.by.picocli>picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec,picocli.CommandLine.Mixin,picocli.CommandLine.ParentCommand,picocli.CommandLine.ArgGroup</set.by.picocli>
        <unchecked.for.null><!--
       -->dev.parley.coordination.config.ConfigVoter,<!--
       -->dev.parley.coordination.gossip.Mesh,<!--
       -->dev.parley.coordination.gossip.PeerLink,<!--
       -->dev.parley.coordination.gossip.channel.Topic,<!--
       -->dev.parley.coordination.gossip.group.GroupState,<!--
       -->dev.parley.coordination.health.StatusBoard,<!--
       -->dev.parley.coordination.process.PlacementPlanner,<!--
       -->dev.parley.coordination.process.callback.Calls,<!--
       -->dev.parley.coordination.process.cron.TickRecords,<!--
       -->dev.parley.coordination.process.host.Instance,<!--
       -->dev.parley.coordination.zookeeper.log.Collector,<!--
       -->dev.parley.coordination.zookeeper.recipe.AnnouncedMember,<!--
       -->dev.parley.coordination.zookeeper.server.QuorumMember,<!--
       -->dev.parley.http.api.cluster.peer.LinkResource,<!--
       -->dev.parley.http.api.gossip.ChatSocket,<!--
       -->dev.parley.http.api.kv.BulkAnswers,<!--
       -->dev.parley.http.api.maintenance.ScrubResource,<!--
       -->dev.parley.http.api.watch.RecentMessages,<!--
       -->dev.parley.http.cli.backup.BackupCommand,<!--
       -->dev.parley.http.cli.backup.RecoverCommand,<!--
       -->dev.parley.http.cli.backup.RestoreCommand,<!--
       -->dev.parley.http.cli.backup.VerifyCommand,<!--
       -->dev.parley.http.cli.node.NodeCommand,<!--
       -->dev.parley.http.cli.node.RunningNode,<!--
       -->dev.parley.http.message.Problem,<!--
       -->dev.parley.http.message.WebSocketClosing,<!--
       -->dev.parley.http.node.peer.PeerTransport,<!--
       -->dev.parley.http.node.SwitchableReplica,<!--
       -->dev.parley.http.node.config.ConfigSources,<!--
       -->dev.parley.http.node.snapshot.SnapshotLender,<!--
       -->dev.parley.store.backup.Restore,<!--
       -->dev.parley.store.replica.ReplicaCore,<!--
       -->dev.parley.store.replica.TrimPolicy,<!--
       -->dev.parley.store.state.PendingChangesScan,<!--
       -->dev.parley.store.table.Catalog,<!--
       -->dev.parley.store.table.file.Table</unchecked.for.null>
        <mdep.skip>true</mdep.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/error-prone</directory>
        <plugins>
          <!-- The build's own programs belong to no module. -->
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>build-programs</id>
                <inherited>false</inherited>
                <goals>
                  <goal>compile</goal>
                </goals>
                <configuration>
                  <compileSourceRoots>${project.basedir}/.mvn/build</compileSourceRoots>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=build</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <!-- The compiler runs inside Maven, so .mvn/jvm.config has the exports that Error Prone needs. -->
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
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
                      <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=${set.by.picocli} -XepOpt:NullAway:ExcludedClasses=${unchecked.for.null}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>-Xplugin:ErrorProne -XepDisableAllWarnings</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
