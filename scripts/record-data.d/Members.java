import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.Readiness;
import io.baton.agent.RoleListener;
import io.baton.agent.ShardListener;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Runs all members of a recorded cluster. It is compiled for the recorded release, so it uses only
 * what the agent has had since 0.1.0.
 *
 * <p>The arguments are the endpoints, a directory for the agents' state, and the names of {@link
 * Feature}s. The program reads the commands {@code join}, {@code step NUMBER} and {@code report
 * FILE} from standard input, and prints {@code done} after each.
 */
final class Members {
  private final String[] endpoints;
  private final Path directory;
  private final List<Feature> features = new ArrayList<>();
  private final Report report;

  private Members(String[] endpoints, Path directory) {
    this.endpoints = endpoints;
    this.directory = directory;
    this.report = new Report(endpoints);
  }

  public static void main(String[] arguments) {
    try {
      Members members = new Members(arguments[0].split(","), Path.of(arguments[1]));
      for (String name : List.of(arguments).subList(2, arguments.length)) {
        members.features.add((Feature) Class.forName(name).getDeclaredConstructor().newInstance());
      }
      members.processCommands();
    } catch (Throwable e) {
      e.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }

  private void processCommands() throws Exception {
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "join" -> join();
        case "step" -> {
          for (Feature feature : features) {
            feature.step(Integer.parseInt(words[1]));
          }
        }
        case "report" -> Files.writeString(Path.of(words[1]), report.whenQuiet());
        default -> throw new IllegalArgumentException("unknown command " + line);
      }
      System.out.println("done");
    }
  }

  private void join() throws Exception {
    Agent first = member("orders", "orders-1").listener(new NoWork()).start();
    await("orders-1 to be active", () -> first.group().lease().isPresent());
    member("orders", "orders-2").listener(new NoWork()).metadata("rack", "süd 7").start();
    member("orders", "orders-3").listener(new NoWork()).zone("paris").start();
    Agent leaving = member("orders", "orders-4").listener(new NoWork()).start();
    Agent heavy = member("reports", "reports-1").shards(new NoWork()).start();
    Agent light = member("reports", "reports-2").shards(new NoWork()).weight(2).start();
    for (Feature feature : features) {
      feature.join(this);
    }
    await("orders-4 to join", () -> leaving.group().activeMember().isPresent());
    leaving.close();
    await(
        "each shard to have a holder",
        () -> heavy.group().leases().size() + light.group().leases().size() == 4);
  }

  /** Returns a builder for a ready member that reports nothing about this machine. */
  AgentBuilder member(String group, String id) {
    return Agent.builder()
        .endpoints(endpoints)
        .group(group)
        .member(id)
        .address(id + ".example:8080")
        .host(id + ".example")
        .zone("berlin")
        .stateDirectory(directory.resolve(id))
        .readiness(Readiness.READY);
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + 60_000_000_000L;
    while (!condition.call()) {
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException("timed out waiting for " + what);
      }
      Thread.sleep(50);
    }
  }

  /** Accepts every lease. */
  static final class NoWork implements RoleListener, ShardListener {
    @Override
    public void onActive(Lease lease) {}

    @Override
    public void onPassive(Cause cause) {}

    @Override
    public void onAssigned(List<Lease> leases) {}

    @Override
    public void onRevoked(List<Lease> leases, Cause cause) {}
  }
}
