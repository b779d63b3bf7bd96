<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.baton</groupId>
    <artifactId>baton-parent</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>

  <artifactId>baton-client</artifactId>
  <packaging>pom</packaging>
  <name>Baton: client</name>
  <description>What runs beside the user&apos;s process.</description>

  <modules>
    <module>tls</module>
    <module>http</module>
    <module>metrics</module>
    <module>files</module>
    <module>agent</module>
    <module>agent-shaded</module>
    <module>fence-jdbc</module>
    <module>operator</module>
    <module>run</module>
    <module>proxy</module>
    <module>balancers</module>
    <module>kubernetes</module>
    <module>grpc</module>
    <module>testkit</module>
    <module>shedlock</module>
    <module>db-scheduler</module>
    <module>bridge</module>
    <module>spring</module>
    <module>spring-boot-3</module>
    <module>spring-boot-4</module>
    <module>glue</module>
    <module>cli</module>
    <module>example</module>
  </modules>
</project>
