package service;

import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The code that all test services share: a group member that prints its role changes. */
final class Member {
  private static final Pattern JAR = Pattern.compile("([^/!]+\\.jar)!/META-INF/MANIFEST\\.MF$");

  private Member() {}

  /**
   * Joins the group and runs until the process exits. The arguments are the endpoints, the group
   * and the member id.
   */
  static void run(String... args) throws IOException, InterruptedException {
    printJars();
    Agent agent =
        Agent.builder()
            .endpoints(args[0])
            .group(args[1])
            .member(args[2])
            .listener(
                new RoleListener() {
                  @Override
                  public void onActive(Lease lease) {
                    System.out.println("active under epoch " + lease.epoch());
                  }

                  @Override
                  public void onPassive(Cause cause) {
                    System.out.println("passive: " + cause);
                  }
                })
            .shutdownHook(true)
            .start();
    agent.group().ready();
    Thread.currentThread().join();
  }

  private static void printJars() throws IOException {
    ClassLoader loader = Member.class.getClassLoader();
    for (URL manifest : Collections.list(loader.getResources("META-INF/MANIFEST.MF"))) {
      Matcher jar = JAR.matcher(manifest.toString());
      if (jar.find()) {
        System.out.println("jar " + jar.group(1));
      }
    }
  }
}
