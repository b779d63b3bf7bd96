import io.baton.agent.Agent;

/**
 * Members that do nothing. The arguments: endpoints, a group, then an id and an HTTP address each.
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
