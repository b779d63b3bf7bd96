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
    <module>spring-example</module>
  </modules>

  <properties>
    <!-- The newest release; scripts/record-release sets it. -->
    <released.version>0.2.0</released.version>
    <!-- The jar that is compared with that release. -->
    <released.compared>${project.build.directory}/${project.build.finalName}.jar</released.compared>
  </properties>

  <profiles>
    <!-- Fails the build if code written for a release no longer compiles or links with this library. -->
    <profile>
      <id>released-api</id>
      <activation>
        <file>
          <exists>${basedir}/src/released</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.github.siom79.japicmp</groupId>
            <artifactId>japicmp-maven-plugin</artifactId>
            <configuration>
              <newVersion>
                <file>
                  <path>${released.compared}</path>
                </file>
              </newVersion>
              <parameter>
                <accessModifier>protected</accessModifier>
                <ignoreMissingClasses>true</ignoreMissingClasses>
                <onlyModified>true</onlyModified>
                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                <overrideCompatibilityChangeParameters>
                  <overrideCompatibilityChangeParameter>
                    <compatibilityChange>METHOD_ABSTRACT_NOW_DEFAULT</compatibilityChange>
                    <binaryCompatible>true</binaryCompatible>
                    <sourceCompatible>true</sourceCompatible>
                  </overrideCompatibilityChangeParameter>
                </overrideCompatibilityChangeParameters>
                <skipHtmlReport>true</skipHtmlReport>
                <skipMarkdownReport>true</skipMarkdownReport>
                <skipXmlReport>true</skipXmlReport>
              </parameter>
            </configuration>
            <executions>
              <execution>
                <id>released-api</id>
                <phase>verify</phase>
                <goals>
                  <goal>cmp</goal>
                </goals>
                <configuration>
                  <oldVersion>
                    <file>
                      <path>${project.basedir}/src/released/api-${released.version}.jar</path>
                    </file>
                  </oldVersion>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
