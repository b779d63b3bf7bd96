package io.baton.run.postgres;

import io.baton.run.postgres.decision.PrimaryArchive;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Psql;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Archives the {@link WalSpool} in the background, and keeps a standby's {@link ArchiveHandover} up
 * to date. A standby archives only while it follows a primary, because only then is it known that
 * its files belong to the group's history. Used by one thread.
 */
final class SpoolArchiver implements Upkeep.Chore {
  private static final long POLL_SECONDS = 5;
  private static final long RETRY_SECONDS = 5;

  private record Failure(int count, Deadline retryAt) {}

  private final Node node;
  private final ArchiveHandover handover;
  private final Consumer<String> log;
  private final PrimaryServer.Link link;
  private final Map<String, Failure> failures = new HashMap<>();
  private Optional<PrimaryArchive> primary = Optional.empty();
  private String polledUpstream = "";
  private Deadline polledAt = Deadline.now();

  SpoolArchiver(Node node, ArchiveHandover handover, Consumer<String> log) {
    this.node = node;
    this.handover = handover;
    this.log = log;
    link = new PrimaryServer.Link(node);
  }

  @Override
  public boolean step() throws IOException, InterruptedException {
    Psql.Row server =
        node.server.row(
            """
            SELECT pg_is_in_recovery(), current_setting('archive_mode'), current_setting('archive_command'),
              current_setting('archive_library', true)\
            """);
    if (server.text(1).equals("off")) {
      return false;
    }
    boolean isPrimary = !server.flag(0);
    if (isPrimary && handover.isDue()) {
      handover.takeOver();
    }
    if (isPrimary) {
      link.close();
      node.spool.replaceLinks();
    }
    List<String> names = isPrimary ? node.spool.names() : dutiesOfStandby();
    failures.keySet().retainAll(names);
    Optional<String> next =
        names.stream()
            .filter(name -> !failures.containsKey(name) || failures.get(name).retryAt().hasPassed())
            .min(Comparator.comparingInt(this::failureCount));
    if (next.isEmpty()) {
      return false;
    }
    String name = next.get();
    String problem = archive(name, server.text(2), !server.text(3).isEmpty(), isPrimary);
    if (problem.isEmpty()) {
      return true;
    }
    if (!failures.containsKey(name)) {
      log.accept("Cannot archive " + name + " yet: " + problem);
    }
    failures.put(name, new Failure(failureCount(name) + 1, Deadline.inSeconds(RETRY_SECONDS)));
    return false;
  }

  private int failureCount(String name) {
    Failure failure = failures.get(name);
    return failure == null ? 0 : failure.count();
  }

  /** Releases the files that the primary has archived, and returns those that it cannot archive. */
  private List<String> dutiesOfStandby() throws IOException, InterruptedException {
    List<String> names = node.spool.names();
    poll(names.isEmpty() ? POLL_SECONDS : 1);
    List<String> duties = new ArrayList<>();
    if (primary.isPresent()) {
      for (String name : names) {
        switch (primary.get().dutyFor(name)) {
          case ARCHIVE -> duties.add(name);
          case RELEASE -> node.spool.release(name);
          case KEEP -> {}
        }
      }
    }
    return duties;
  }

  private void poll(long intervalSeconds) throws IOException, InterruptedException {
    String upstream = node.configuration.upstream();
    if (upstream.equals(polledUpstream) && polledAt.millisSince() < intervalSeconds * 1_000) {
      return;
    }
    primary = Optional.empty();
    polledUpstream = upstream;
    polledAt = Deadline.now();
    if (!upstream.isEmpty()) {
      try {
        primary = Optional.of(link.to(upstream).inspectArchive());
      } catch (IOException primaryIsDown) {
        return;
      }
      if (handover.isNeeded()) {
        handover.record(primary.get(), upstream);
      }
    }
  }

  /** Returns why the file still waits, or an empty string. */
  private String archive(String name, String command, boolean usesLibrary, boolean isPrimary)
      throws IOException, InterruptedException {
    if (!node.archive.hasSpooled(name)) {
      if (!Files.exists(node.spool.file(name))) {
        return "only an earlier primary has it";
      } else if (usesLibrary && isPrimary) {
        node.spool.giveToServer(name);
        return "";
      } else if (usesLibrary || command.isEmpty()) {
        return "there is no archive_command";
      }
      String problem = node.archive.push(command, name);
      if (!problem.isEmpty()) {
        return problem;
      }
    }
    node.spool.release(name);
    return "";
  }
}
