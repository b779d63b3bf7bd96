package io.baton.jepsen.members;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.GroupHandle;
import io.baton.agent.Readiness;
import io.baton.agent.job.Job;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A member for the tests of the default witness, which runs until it is killed. */
public final class DefaultWitnessMain {
  static final int MANY_GROUPS = 1_000;

  private DefaultWitnessMain() {}

  /** The arguments are the endpoints, the group, and any of the words below. */
  public static void main(String[] args) throws Exception {
    List<String> words = List.of(args);
    if (words.contains("child")) {
      // timeout moves itself and its command to another process group.
      var _ = new ProcessBuilder("timeout", "120", "sleep", "120").start();
    }
    if (words.contains("daemon")) {
      // Neither its parent, nor its session, nor its environment shows where it came from.
      String script = (words.contains("stubborn") ? "trap '' TERM; " : "") + "sleep 600 &";
      var _ = new ProcessBuilder("env", "-i", "setsid", "sh", "-c", script).start().waitFor();
    }
    AgentBuilder builder = Agent.builder().endpoints(args[0]);
    builder.group(args[1]).member("m").readiness(Readiness.READY);
    for (int i = 1; words.contains("many") && i < MANY_GROUPS; i++) {
      builder.group(args[1] + i).member("m").readiness(Readiness.READY);
    }
    if (words.contains("explicit") || words.contains("off")) {
      builder.crashWitness(words.contains("explicit"));
    }
    Agent agent = builder.detectDeadPredecessors(!words.contains("outlived")).start();
    CountDownLatch never = new CountDownLatch(1);
    if (words.contains("lock-and-job")) {
      GroupHandle group = agent.group(args[1]);
      group.locks().lock("lock").lock();
      var _ = group.jobs().runOnce(Job.named("job"), Instant.now(), _ -> never.await());
    }
    never.await();
  }
}
