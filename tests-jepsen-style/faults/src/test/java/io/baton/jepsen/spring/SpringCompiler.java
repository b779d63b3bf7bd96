package io.baton.jepsen.spring;

import io.baton.testing.Checkout;
import io.baton.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles a test's Spring application for one version of Boot. */
public final class SpringCompiler {
  /** The libraries among those of a starter's tests that scheduling and JDBC need. */
  private static final String LIBRARIES =
      ".*/(baton-(agent|fence-jdbc|spring)|HikariCP|postgresql|slf4j-(api|simple)|commons-logging|jspecify"
          + "|jakarta.annotation-api|micrometer-(commons|observation)"
          + "|spring-(aop|beans|boot|boot-autoconfigure|context|core|expression|jcl|jdbc|tx))-\\d[^/]*";

  /** Hibernate with its dependencies, and the driver for MariaDB. */
  private static final String JPA_LIBRARIES =
      ".*/(spring-orm|hibernate-(core|commons-annotations)|jboss-logging|jandex|classmate|byte-buddy"
          + "|jakarta.(persistence|transaction|inject|xml.bind|activation)-api|antlr4-runtime"
          + "|jaxb-(core|runtime)|txw2|istack-commons-runtime|mariadb-java-client)-\\d[^/]*";

  private SpringCompiler() {}

  /**
   * Compiles source files in their directory, and returns the application's class path.
   *
   * @param starter the starter's module: {@code boot-3} or {@code boot-4}
   */
  public static String compile(Path directory, String starter, List<String> sources)
      throws IOException {
    return javac(directory, libraries(starter, LIBRARIES), sources);
  }

  /** Like {@link #compile}, for an application that uses JPA on PostgreSQL or MariaDB. */
  public static String compileWithJpa(Path directory, String starter, List<String> sources)
      throws IOException {
    return javac(directory, libraries(starter, LIBRARIES + "|" + JPA_LIBRARIES), sources);
  }

  private static String javac(Path directory, String libraries, List<String> sources) {
    String classPath = directory + ":" + libraries;
    List<String> javac = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/javac"));
    javac.addAll(
        List.of(
            "-J-XX:TieredStopAtLevel=1", "-proc:none", "-parameters", "-cp", classPath, "-d", "."));
    javac.addAll(sources);
    Programs.run(directory, javac);
    return classPath;
  }

  private static String libraries(String starter, String pattern) throws IOException {
    Path target = Checkout.root().resolve("client/integrations/spring/" + starter + "/target");
    return Stream.of(
            Stream.of(target.resolve("classes").toString()),
            jars(Files.readString(target.resolve("test-class-path")), pattern),
            jars(System.getProperty("java.class.path"), ".*/shedlock-[^/]*"))
        .flatMap(jars -> jars)
        .collect(Collectors.joining(":"));
  }

  private static Stream<String> jars(String classPath, String pattern) {
    return Stream.of(classPath.strip().split(":", -1)).filter(jar -> jar.matches(pattern));
  }
}
