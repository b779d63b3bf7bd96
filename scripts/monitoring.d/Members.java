import io.baton.agent.Agent;

/**
 * Runs idle members. The arguments are the endpoints and the group, followed by an id and an HTTP
 * address for each member.
 */
public class Members {
  public static void main(String[] args) throws InterruptedException {
    for (int i = 2; i < args.length; i += 2) {
      Agent.builder()
          .endpoints(args[0])
          .group(args[1])
          .member(args[i])
          .http(args[i + 1])
          .start()
          .ready();
    }
    Thread.currentThread().join();
  }
}
