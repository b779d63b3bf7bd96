package io.baton.run.postgres;

import io.baton.run.guard.Program;
import io.baton.run.postgres.decision.ProbeReport;
import io.baton.run.postgres.decision.Quotation;
import io.baton.run.postgres.io.Deadline;
import io.baton.run.postgres.io.Request;
import io.baton.run.postgres.slots.SlotWatch;
import io.baton.run.recipe.BuiltInRecipe;
import io.baton.run.recipe.ProgramRunner;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The actions of the PostgreSQL recipe. {@code baton run} calls them in its own process, and {@link
 * PostgresMain} offers them as an executable.
 *
 * <p>The recipe has too many decisions for Bash, and a JVM per probe would be too slow.
 */
public final class PostgresRecipe implements BuiltInRecipe {
  private static final int NEEDS_STOP = 10;

  /** What lives as long as the recipe. It needs the paths that the check action prints. */
  private record Parts(
      Node node, ArchiveHandover handover, ProbeAction probe, List<Upkeep> upkeep) {}

  private final List<String> command;
  private final ProgramRunner runner;
  private final Consumer<String> upkeepLog;
  private @Nullable Parts parts;

  /**
   * Creates the recipe.
   *
   * @param command the user's command
   * @param upkeepLog receives the messages of the work between the actions
   */
  public PostgresRecipe(List<String> command, ProgramRunner runner, Consumer<String> upkeepLog) {
    this.command = List.copyOf(command);
    this.runner = runner;
    this.upkeepLog = upkeepLog;
  }

  private synchronized Parts parts(Request request) throws IOException {
    if (parts == null) {
      if (request.get("BATON_POSTGRES_DATA").isEmpty()) {
        throw new IOException("this action needs the variables that the check action prints");
      }
      Node node =
          new Node(
              Path.of(request.get("BATON_POSTGRES_BIN")).toAbsolutePath(),
              Path.of(request.get("BATON_POSTGRES_DATA")),
              Path.of(request.get("BATON_POSTGRES_CONFIG")),
              command,
              request,
              runner);
      ArchiveHandover handover = new ArchiveHandover(node);
      SlotWatch watch = new SlotWatch(node.data.state(), node.server::rows, upkeepLog);
      parts =
          new Parts(
              node,
              handover,
              new ProbeAction(node),
              List.of(
                  new Upkeep(node, new SpoolArchiver(node, handover, upkeepLog), 1_000, upkeepLog),
                  new Upkeep(node, new LocalStandby(node), 250, upkeepLog),
                  new Upkeep(node, new PrimaryComparison(node, watch), 5_000, upkeepLog),
                  new Upkeep(node, () -> examine(node, watch), 5_000, upkeepLog)));
    }
    return parts;
  }

  /** A query that waits for a catalog would hold up the probe, which uses the same session. */
  private static boolean examine(Node node, SlotWatch watch)
      throws IOException, InterruptedException {
    boolean mayReadCatalogs = node.server.catalogLock().isEmpty();
    watch.examine(mayReadCatalogs);
    if (mayReadCatalogs) {
      StandbysAction.updateAwaitedSlots(node);
    }
    return false;
  }

  @Override
  public Outcome run(String action, Map<String, String> environment, Consumer<String> log)
      throws InterruptedException {
    try {
      return dispatch(action, new Request(environment, log));
    } catch (IOException | RuntimeException e) {
      log.accept(describe(e));
      return failure(1, describe(e));
    }
  }

  private Outcome dispatch(String action, Request request)
      throws IOException, InterruptedException {
    if (action.equals("check")) {
      return new Outcome(0, new CheckAction(command, request, runner).run());
    }
    Parts current = parts(request);
    Node node = current.node();
    switch (action) {
      case "probe" -> {
        ProbeReport report =
            current
                .probe()
                .run(request)
                .withObstacle(PrimaryComparison.lockout(node.data))
                .withFurtherWarning(node.files.describeSaves());
        report.quotations().forEach(request::log);
        return new Outcome(0, report.toString());
      }
      case "follow" -> {
        return follow(current, request)
            .map(reason -> failure(NEEDS_STOP, reason))
            .orElse(new Outcome(0, ""));
      }
      case "progress" -> {
        return new Outcome(0, new ProgressAction(node).run());
      }
      case "prepare" -> PrepareAction.run(node.server);
      case "detach" -> new Replay(node).detach();
      case "standbys" -> new StandbysAction(node, request).run();
      case "promote" -> new PromoteAction(node, current.handover(), request).run();
      case "demote" -> {
        if (request.isRunning()) {
          new Shutdown(node, request).demote();
        } else {
          new Shutdown(node, request).stopForeignServer();
        }
      }
      default -> throw new IOException("unknown action " + action);
    }
    return new Outcome(0, "");
  }

  private static Outcome failure(int exitCode, String text) {
    return new Outcome(exitCode, "reason=" + Quotation.remove(text) + "\n");
  }

  /** Returns the reason if the server must be stopped for a repair. */
  private static Optional<String> follow(Parts parts, Request request)
      throws IOException, InterruptedException {
    try (PrimaryServer primary = PrimaryServer.of(parts.node(), request)) {
      if (request.isRunning()) {
        return new FollowAction(parts.node(), parts.handover(), primary, request).run();
      }
      new RepairAction(parts.node(), primary, request).run();
      return Optional.empty();
    }
  }

  @Override
  public Program prepareStart(Map<String, String> environment, Consumer<String> log)
      throws IOException, InterruptedException {
    Request request = new Request(environment, log);
    try {
      Parts current = parts(request);
      current.upkeep().forEach(Upkeep::start);
      return new StartAction(current.node(), request).run(command.get(0));
    } catch (IOException | RuntimeException e) {
      String text = describe(e);
      if (Quotation.isIn(text)) {
        log.accept(text);
      }
      throw new IOException(Quotation.remove(text), e);
    }
  }

  /** Does the work between the actions, until the server process has exited. */
  void keepUp(Map<String, String> environment, ProcessHandle server)
      throws IOException, InterruptedException {
    parts(new Request(environment, upkeepLog)).upkeep().forEach(Upkeep::start);
    for (Deadline start = Deadline.now(); server.isAlive(); ) {
      start.pause();
    }
  }

  /**
   * Returns the message of an exception, with its type unless the recipe has written the message.
   */
  static String describe(Exception e) {
    if (e.getMessage() == null || e instanceof FileSystemException) {
      return e.toString();
    }
    boolean plain = e instanceof IOException || e.getClass() == IllegalArgumentException.class;
    return plain ? e.getMessage() : Quotation.of(e.getClass().getName(), e.getMessage());
  }

  @Override
  public synchronized void close() {
    if (parts != null) {
      parts.upkeep().forEach(Upkeep::close);
      parts.node().server.close();
    }
  }
}
