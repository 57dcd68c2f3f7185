<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.spool</groupId>
    <artifactId>spool-parent</artifactId>
    <version>0.14.0</version>
  </parent>
  <artifactId>interface-guard</artifactId>
  <name>Guard of the public interfaces</name>
  <description>Compares jars with those of a release, for sdks/test/java-interfaces.spec.ts.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <version>1.1.0</version>
    </dependency>
  </dependencies>
</project>
