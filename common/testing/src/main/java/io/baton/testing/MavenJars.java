package io.baton.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Artifacts that the build does not use. A {@link Need} downloads them into the cache. */
public enum MavenJars implements Prerequisite {
  KAFKA("org.apache.kafka:kafka_2.13:4.4.0"),
  ARTEMIS("org.apache.artemis:artemis-server:2.57.0"),
  SPRING_WEB("org.springframework.boot:spring-boot-starter-web:3.5.16"),
  HIKARI_5("com.zaxxer:HikariCP:5.1.0"),
  H2_2_1("com.h2database:h2:2.1.214");

  private static final String POM =
      """
      <project><modelVersion>4.0.0</modelVersion><packaging>pom</packaging>
        <groupId>io.baton</groupId><artifactId>download</artifactId><version>1</version>
        <dependencies>%s</dependencies>
      </project>
      """;
  private static final String DEPENDENCY =
      "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>";
  private static final String COPY =
      "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";

  private final String artifact;

  MavenJars(String artifact) {
    this.artifact = artifact;
  }

  /** Returns the class path of the artifact, its dependencies, and a logger that prints. */
  public String classPath() {
    return directory() + "/*";
  }

  /** Returns the directory with the jars. */
  public Path directory() {
    return Checkout.cache().resolve("jars").resolve(artifact.replace(':', '-'));
  }

  @Override
  public boolean isMet() {
    return Files.exists(directory().resolve("downloaded"));
  }

  @Override
  public void install() {
    String dependencies =
        Stream.of("org.slf4j:slf4j-api:2.0.20", "org.slf4j:slf4j-simple:2.0.20", artifact)
            .map(one -> DEPENDENCY.formatted((Object[]) one.split(":", -1)))
            .collect(Collectors.joining());
    try {
      Path directory = Files.createDirectories(directory());
      Files.writeString(directory.resolve("pom.xml"), POM.formatted(dependencies));
      Programs.run(directory, List.of("mvn", "-q", "-B", "-DoutputDirectory=" + directory, COPY));
      Files.writeString(directory.resolve("downloaded"), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
