import io.baton.agent.Agent;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.runtime.AgentRuntime;
import io.baton.cli.Main;
import io.baton.cli.output.ProcessStreams;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * Generates load: it runs members that print every role change, and a client that creates one group
 * after another.
 */
public final class Load {
  private static final int GROUPS = 20;
  private static final int MOST_WRITES = 9_000;
  private static final long PAUSE_MILLIS = 100;

  private Load() {}

  /**
   * Creates groups until the file that the first argument names exists. The members keep running
   * afterwards.
   */
  public static void main(String[] arguments) throws InterruptedException {
    CountDownLatch active = new CountDownLatch(GROUPS);
    for (int number = 0; number < GROUPS; number++) {
      create("held-" + number);
    }
    for (String member : new String[] {"a", "b"}) {
      AgentRuntime session = new AgentRuntime();
      for (int number = 0; number < GROUPS; number++) {
        join(session, "held-" + number, member, active);
      }
    }
    active.await();
    for (int number = 0; number < MOST_WRITES && !Files.exists(Path.of(arguments[0])); number++) {
      String group = "written-" + number;
      System.out.println((create(group) ? "written " : "failed ") + group);
      Thread.sleep(PAUSE_MILLIS);
    }
    System.out.println("ended");
    Thread.currentThread().join();
  }

  private static boolean create(String group) {
    return new Main(ProcessStreams.ofThisProcess()).run("group", "create", group, "--timeout", "1m")
        == 0;
  }

  private static void join(
      AgentRuntime session, String group, String member, CountDownLatch active) {
    RoleListener listener =
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            System.out.println("role " + group + " " + member + " active " + lease.epoch());
            active.countDown();
          }

          @Override
          public void onPassive(Cause cause) {
            System.out.println("role " + group + " " + member + " passive " + cause);
          }
        };
    Agent.builder()
        .runtime(session)
        .endpoints(System.getenv("BATON_ENDPOINTS"))
        .group(group)
        .member(member)
        .listener(listener)
        .start()
        .ready();
  }
}
