package io.baton.example;

import io.baton.agent.Agent;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One node of a sharded service, in which each node serves the slots that are assigned to it. It
 * needs no database, and runs in a group of any mode.
 *
 * <p>It takes the {@linkplain NodeOptions common options}.
 */
public final class SlotNodeMain {
  private static final int PAUSE_MILLIS = 100;

  private SlotNodeMain() {}

  /**
   * Runs until the process is stopped. On SIGTERM, the node hands over its slots before it exits.
   */
  public static void main(String[] args) throws InterruptedException {
    try {
      run(NodeOptions.parse(args, Set.of()));
    } catch (IllegalArgumentException e) {
      System.err.println("node: " + e.getMessage());
      System.exit(2);
    }
  }

  private static void run(NodeOptions options) throws InterruptedException {
    SlotService service = new SlotService(options.member());
    Agent agent = options.agent().shards(service).start();
    agent.group().ready();
    EventOutput.print("ready", "group=" + options.group() + " member=" + options.member());
    while (true) {
      options.hangIfInjected();
      service.serve();
      agent.group().progress(NodeOptions.LOOP);
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }
}
