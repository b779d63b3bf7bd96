package io.baton.jepsen.programs;

import io.baton.agent.Agent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A Java service that embeds an agent with default settings, and idles. */
public final class ServiceMain {
  static final String JAVA = System.getProperty("java.home") + "/bin/java";
  static final String MEMBER = "embedded";

  private ServiceMain() {}

  /**
   * Copies this class into the directory, where every user can read it, and returns its command.
   */
  static List<String> command(Path home, Path directory, String endpoint, String group)
      throws IOException {
    String name = ServiceMain.class.getName();
    Path copy = directory.resolve(name.replace('.', '/') + ".class");
    Files.createDirectories(copy.getParent());
    try (InputStream content = ServiceMain.class.getResourceAsStream("ServiceMain.class")) {
      Files.copy(content, copy);
    }
    String classPath = directory + ":" + home + "/lib/*";
    return List.of(
        JAVA, "-Xmx64m", "-XX:TieredStopAtLevel=1", "-cp", classPath, name, endpoint, group);
  }

  public static void main(String[] arguments) throws InterruptedException {
    Agent.builder()
        .endpoints(arguments[0])
        .group(arguments[1])
        .member(MEMBER)
        .start()
        .group()
        .ready();
    new CountDownLatch(1).await();
  }
}
