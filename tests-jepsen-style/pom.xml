<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.baton</groupId>
    <artifactId>baton-parent</artifactId>
    <version>0.6.0-SNAPSHOT</version>
  </parent>

  <artifactId>baton-tests-jepsen-style</artifactId>
  <packaging>pom</packaging>
  <name>Baton: tests, Jepsen style</name>
  <description>Fault injection tests of simulated and real clusters, and benchmarks.</description>

  <modules>
    <module>simulation</module>
    <module>machines</module>
    <module>harness</module>
    <module>faults</module>
    <module>fence</module>
    <module>kubernetes</module>
    <module>bench</module>
    <module>prove</module>
  </modules>
</project>
