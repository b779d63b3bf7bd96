package io.baton.jepsen.members;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Readiness;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A member for {@link DefaultWitnessIT}, which runs until it is killed. */
public final class DefaultWitnessMain {
  private DefaultWitnessMain() {}

  /** The arguments are the endpoints, the group, and any of the words below. */
  public static void main(String[] args) throws Exception {
    List<String> words = List.of(args);
    if (words.contains("child")) {
      // timeout moves itself and its command to another process group.
      var _ = new ProcessBuilder("timeout", "120", "sleep", "120").start();
    }
    AgentBuilder builder =
        Agent.builder().endpoints(args[0]).group(args[1]).member("m").readiness(Readiness.READY);
    if (words.contains("explicit") || words.contains("off")) {
      builder.crashWitness(words.contains("explicit"));
    }
    var _ = builder.detectDeadPredecessors(!words.contains("outlived")).start();
    new CountDownLatch(1).await();
  }
}
