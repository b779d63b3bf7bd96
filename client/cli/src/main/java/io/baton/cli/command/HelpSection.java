package io.baton.cli.command;

import java.util.ArrayList;
import java.util.List;

/**
 * The subcommands, grouped by task in the order of {@code baton --help}. This is the only list of
 * subcommands: one that is in no section cannot be run.
 */
public enum HelpSection {
  SET_UP("Set up a cluster", "bundle", "install", "server", "certs", "access"),
  DEFINE("Define groups", "group", "apply"),
  RUN("Run programs", "run", "cron", "once", "lock", "witness"),
  ROUTE("Route clients to the active member", "proxy", "lb"),
  INSPECT(
      "Show the current state",
      "status",
      "top",
      "groups",
      "members",
      "leases",
      "locks",
      "jobs",
      "wait"),
  DIAGNOSE("Find out what happened", "doctor", "explain", "history", "timeline", "watch"),
  MOVE("Move the active role", "switchover", "failover", "revoke", "drain", "undrain", "rebalance"),
  AUTOMATION("Control automatic failover", "pause", "resume", "ack"),
  REPLICAS("Maintain database replicas", "restart", "reclone"),
  MAINTAIN(
      "Maintain the cluster",
      "coordinator",
      "cluster",
      "snapshot",
      "recover",
      "forget",
      "log-level",
      "version");

  private final String title;

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
  private final List<String> subcommands;

  HelpSection(String title, String... subcommands) {
    this.title = title;
    this.subcommands = List.of(subcommands);
  }

  /** Returns the task, in the imperative. */
  public String title() {
    return title;
  }

  /** Returns the names of this section's subcommands. */
  public List<String> subcommands() {
    return subcommands;
  }

  static List<String> allSubcommands() {
    List<String> names = new ArrayList<>();
    for (HelpSection section : values()) {
      names.addAll(section.subcommands);
    }
    return List.copyOf(names);
  }
}
