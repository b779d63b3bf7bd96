package io.baton.jepsen.programs;

import io.baton.agent.Agent;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A Java service that idles. Given an endpoint and a group, it embeds an agent with defaults. */
public final class ServiceMain {
  static final String STARTED = "the Java service has started";
  static final String MEMBER = "embedded";

  private ServiceMain() {}

  /** Returns the command that runs it with the libraries of the distribution under test. */
  static List<String> command(String... arguments) {
    return Tools.concat(
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-Xmx64m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Scenario.DISTRIBUTION.classPathFor(ServiceMain.class),
            ServiceMain.class.getName()),
        arguments);
  }

  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length == 2) {
      Agent.builder().endpoints(arguments[0]).group(arguments[1]).member(MEMBER).start().ready();
    }
    System.out.println(STARTED);
    new CountDownLatch(1).await();
  }
}
