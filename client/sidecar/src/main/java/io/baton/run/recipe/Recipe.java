package io.baton.run.recipe;

import io.baton.agent.ActiveMember;
import io.baton.agent.replication.ReplicaOperations;
import io.baton.run.MonotonicDeadline;
import io.baton.run.guard.ActionResult;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.Program;
import io.baton.run.os.Signal;
import io.baton.run.postgres.PostgresRecipe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * The actions of a recipe that has passed its {@code check}. An action that fails throws {@link
 * IOException}. An action that is interrupted or times out is killed before its method returns.
 * Thread-safe.
 */
public final class Recipe {
  /** The time limit of {@code probe}. */
  public static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration STANDBYS_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration DETACH_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration NO_TIMEOUT = Duration.ofDays(3_650);

  /** For how long a demotion can rely on the preparation. */
  private static final Duration PREPARATION_LIFETIME = Duration.ofSeconds(5);

  /** The exit code with which {@code follow} asks to be called with the command stopped. */
  private static final int NEEDS_STOP = 10;

  /** Why the command is started. */
  public enum Start {
    NORMAL,
    /** An operator restarts a replica. */
    RESTART_REPLICA,
    /** An operator restarts the primary, which is promoted again under the same lease. */
    RESTART_PRIMARY
  }

  private final ActionRunner runner;
  private final Map<String, String> memberVariables;
  private final CheckResult check;
  private volatile Map<String, String> standbyVariables = standbyVariables(Set.of(), Set.of());

  private volatile MonotonicDeadline preparedUntil = MonotonicDeadline.after(Duration.ZERO);

  private Recipe(ActionRunner runner, Map<String, String> memberVariables, CheckResult check) {
    this.runner = runner;
    this.memberVariables = memberVariables;
    this.check = check;
  }

  /**
   * Runs {@code check}, and returns the recipe if that succeeds.
   *
   * @param variables the variables that identify the member
   */
  public static Recipe check(
      GuardClient guard,
      Path executable,
      List<String> command,
      String address,
      Map<String, String> variables)
      throws IOException, InterruptedException {
    String name = String.valueOf(executable.getFileName());
    ActionRunner runner =
        new ActionRunner(
            name,
            executable.equals(RecipeLocator.shipped().resolve("postgres"))
                ? new BuiltInActions(
                    guard, name, (programs, log) -> new PostgresRecipe(command, programs, log))
                : new ExecutableActions(guard, executable, command));
    Map<String, String> all = new HashMap<>(variables);
    all.put("BATON_ADDRESS", address);
    all.put("BATON_SERVICE", "stopped");
    return new Recipe(runner, all, runner.query("check", all, CHECK_TIMEOUT, CheckResult::parse));
  }

  /** Returns the signal that stops the command gracefully. */
  public Signal stopSignal() {
    return check.stopSignal();
  }

  /** Returns whether {@code standbys} enforces synchronous standbys. */
  public boolean supportsSynchronousReplication() {
    return check.synchronous();
  }

  /** Returns the optional operations that {@code check} has declared. */
  public Set<ReplicaOperations.Kind> operations() {
    return check.operations();
  }

  /** Returns the {@code start} action, which becomes the supervised process. */
  public Program startProgram(Start reason) throws IOException, InterruptedException {
    Map<String, String> variables = variables(false);
    if (reason != Start.NORMAL) {
      variables.put("BATON_RESTART", reason == Start.RESTART_PRIMARY ? "primary" : "replica");
    }
    return runner.start(variables);
  }

  /** Observes the service. */
  public ProbeResult probe(boolean running) throws IOException, InterruptedException {
    return runner.query("probe", variables(running), PROBE_TIMEOUT, ProbeResult::parse);
  }

  /**
   * Makes the running service follow the primary.
   *
   * @return the reason, which may be an empty string, if the command must be stopped for {@link
   *     #followStopped} first
   */
  public Optional<String> followRunning(ActiveMember primary, CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    ActionResult result =
        runner.run("follow", followVariables(true, primary), NO_TIMEOUT, commandExit);
    if (result.exit().status().shellCode() == NEEDS_STOP) {
      return Optional.of(ActionRunner.reason("follow", result));
    }
    runner.requireSuccess("follow", result);
    return Optional.empty();
  }

  /**
   * Rewinds or copies the data of the stopped service.
   *
   * @param reclone whether an operator has asked for a new copy
   */
  public void followStopped(ActiveMember primary, boolean reclone)
      throws IOException, InterruptedException {
    Map<String, String> variables = followVariables(false, primary);
    if (reclone) {
      variables.put("BATON_RECLONE", "yes");
    }
    run("follow", variables, NO_TIMEOUT, new CompletableFuture<>());
  }

  /** Makes the running replica stop receiving the log. */
  public void detach(CompletableFuture<?> commandExit) throws IOException, InterruptedException {
    runWhileProgressing("detach", variables(true), DETACH_TIMEOUT, commandExit);
  }

  /** Sets the standbys that later actions are given. */
  public void rememberStandbys(Set<String> standbys, Set<String> synchronous) {
    standbyVariables = standbyVariables(standbys, synchronous);
  }

  /** Puts the remembered standbys into effect. */
  public void applyStandbys(CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    run("standbys", variables(true), STANDBYS_TIMEOUT, commandExit);
  }

  /** Makes the service a primary. The timeout limits the time without progress. */
  public void promote(long epoch, Duration timeout, CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    Map<String, String> variables = variables(true);
    variables.put("BATON_EPOCH", Long.toString(epoch));
    runWhileProgressing("promote", variables, timeout, commandExit);
  }

  /** Makes the service stop acknowledging writes, which may stop the command. */
  public void demote(Duration timeout) throws IOException, InterruptedException {
    run("demote", demoteVariables(), timeout, new CompletableFuture<>());
  }

  /** Like {@link #demote}, with a limit for the time without progress. */
  public void demoteWhileProgressing(Duration limit) throws IOException, InterruptedException {
    runWhileProgressing("demote", demoteVariables(), limit, new CompletableFuture<>());
  }

  private Map<String, String> demoteVariables() {
    Map<String, String> variables = variables(true);
    if (!preparedUntil.hasPassed()) {
      variables.put("BATON_PREPARED", "yes");
    }
    return variables;
  }

  /** Does the slow parts of a demotion while the primary still serves, if the recipe can. */
  public void prepare(CompletableFuture<?> commandExit) throws IOException, InterruptedException {
    if (check.actions().contains("prepare")) {
      run("prepare", variables(true), NO_TIMEOUT, commandExit);
      preparedUntil = MonotonicDeadline.after(PREPARATION_LIFETIME);
    }
  }

  /** Like {@link #prepare}, with a limit for the time without progress. */
  void prepareWhileProgressing(Duration limit, CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    whileProgressing("prepare", limit, commandExit, this::prepare);
  }

  /** Describes the service's slow work, or returns an empty string. */
  public synchronized String progress(boolean running) throws IOException, InterruptedException {
    return check.actions().contains("progress")
        ? runner.query(
            "progress",
            variables(running),
            PROBE_TIMEOUT,
            output -> ProbeResult.plain(output).strip())
        : "";
  }

  /** Demotes or stops a service that another program has started. */
  public void demoteForeign(Duration timeout) throws IOException, InterruptedException {
    run("demote", variables(false), timeout, new CompletableFuture<>());
  }

  /** Ends the background work of a built-in recipe. */
  public void close() {
    runner.close();
  }

  private void run(
      String action,
      Map<String, String> variables,
      Duration timeout,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    runner.requireSuccess(action, runner.run(action, variables, timeout, commandExit));
  }

  private void runWhileProgressing(
      String action,
      Map<String, String> variables,
      Duration limit,
      CompletableFuture<?> commandExit)
      throws IOException, InterruptedException {
    if (!check.actions().contains("progress")) {
      run(action, variables, limit, commandExit);
      return;
    }
    whileProgressing(action, limit, commandExit, end -> run(action, variables, NO_TIMEOUT, end));
  }

  /** An action that is abandoned when the future completes. */
  private interface Abandonable {
    void run(CompletableFuture<?> end) throws IOException, InterruptedException;
  }

  private void whileProgressing(
      String action, Duration limit, CompletableFuture<?> commandExit, Abandonable work)
      throws IOException, InterruptedException {
    ProgressTimeout timeout = new ProgressTimeout(() -> progress(true), limit);
    try (timeout) {
      work.run(CompletableFuture.anyOf(commandExit, timeout.expiry()));
    } catch (IOException e) {
      throw timeout.expiry().isDone()
          ? new IOException(action + " has made no progress for " + limit.toSeconds() + " s", e)
          : e;
    }
  }

  private Map<String, String> variables(boolean running) {
    Map<String, String> variables = new HashMap<>(check.variables());
    variables.putAll(memberVariables);
    variables.putAll(standbyVariables);
    variables.put("BATON_SERVICE", running ? "running" : "stopped");
    return variables;
  }

  private Map<String, String> followVariables(boolean running, ActiveMember primary)
      throws IOException {
    InetSocketAddress address =
        primary
            .socketAddress()
            .orElseThrow(() ->
                new IOException(
                    "the primary's address '" + primary.address() + "' is not HOST:PORT"));
    Map<String, String> variables = variables(running);
    variables.put("BATON_PRIMARY_MEMBER", primary.member());
    variables.put("BATON_PRIMARY_ADDRESS", primary.address());
    variables.put("BATON_PRIMARY_HOST", address.getHostString());
    variables.put("BATON_PRIMARY_PORT", Integer.toString(address.getPort()));
    variables.put("BATON_PRIMARY_EPOCH", Long.toString(primary.epoch()));
    return variables;
  }

  private static Map<String, String> standbyVariables(
      Set<String> standbys, Set<String> synchronous) {
    return Map.of(
        "BATON_STANDBYS", String.join(" ", new TreeSet<>(standbys)),
        "BATON_SYNC_STANDBYS", String.join(" ", new TreeSet<>(synchronous)));
  }
}
