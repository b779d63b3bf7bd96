<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.baton</groupId>
    <artifactId>baton-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>baton-spring-example</artifactId>
  <name>Baton: Spring Boot example</name>
  <description>A billing service with web, JPA, a fenced job and message listeners.</description>

  <properties>
    <!-- Repackage even if only a dependency has changed. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Baton's starter, and whatever else differs between Boot 3.5 and 4, is in the profiles below. -->
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-jpa</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-artemis</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.baton</groupId>
      <artifactId>baton-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Do not copy: keeps a dependency that exists only inside Baton's own build out of the jar. -->
    <dependency>
      <groupId>io.baton</groupId>
      <artifactId>baton-agent-unshaded</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>billing</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <version>${spring-boot.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>repackage</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Do not copy: keeps Baton's own build short. The tests run if -Dtest selects them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/*</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>boot-3</id>
      <activation>
        <property>
          <name>boot</name>
          <value>!4</value>
        </property>
      </activation>
      <properties>
        <spring-boot.version>${spring-boot-3.version}</spring-boot.version>
        <!-- Boot's version, which the parent POM would override. -->
        <logback.version>1.5.34</logback.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.baton</groupId>
          <artifactId>baton-spring-boot-starter</artifactId>
          <version>${project.version}</version>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-web</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-amqp</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.kafka</groupId>
          <artifactId>spring-kafka</artifactId>
        </dependency>
      </dependencies>
    </profile>
    <!-- With -Dboot=4. -->
    <profile>
      <id>boot-4</id>
      <activation>
        <property>
          <name>boot</name>
          <value>4</value>
        </property>
      </activation>
      <properties>
        <spring-boot.version>${spring-boot-4.version}</spring-boot.version>
        <!-- Boot's version, which the parent POM would override. -->
        <junit.version>6.1.3</junit.version>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.baton</groupId>
          <artifactId>baton-spring-boot-4-starter</artifactId>
          <version>${project.version}</version>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-webmvc</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-rabbitmq</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-kafka</artifactId>
        </dependency>
      </dependencies>
      <build>
        <directory>${project.basedir}/target/boot-4</directory>
      </build>
    </profile>
  </profiles>
</project>
