package io.baton.run;

import io.baton.agent.Agent;
import io.baton.agent.internal.runtime.AgentMeters;
import io.baton.metrics.Meters;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a command only where its member is active. */
public final class Supervisor implements AutoCloseable {
  private static final long LOOK_MILLIS = 100;
  private static final long NOTICE_MILLIS = 1_000;
  private static final Duration CLOSING = Duration.ofSeconds(5);
  private static final int THREADS = 4;

  private final Consumer<String> output;
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(THREADS, Supervisor::thread);
  private final CountDownLatch done = new CountDownLatch(1);
  private final Guard guard;
  private final ActiveCommand command;
  private final Agent agent;
  private final boolean warm;
  private final ServiceNotice notice = new ServiceNotice(System.getenv());
  private String problem = "";

  private Supervisor(RunSettings settings, Consumer<String> output) throws IOException {
    this.output = output;
    this.warm = settings.warm() != null;
    if (!notice.problem().isEmpty()) {
      output.accept(notice.problem());
    }
    String name = UUID.randomUUID().toString().replace('-', '_');
    guard = new Guard(name);
    CompletableFuture<?> rehearsal =
        CompletableFuture.runAsync(() -> Rehearsal.run(name + "_rehearsal"), threads);
    guard.start();
    rehearsal.join();
    command = new ActiveCommand(settings, name, guard, new Voice(), threads);
    agent =
        Agent.builder()
            .endpoints(settings.endpoints().toArray(new String[0]))
            .group(settings.group())
            .member(settings.member())
            .address(settings.address())
            .http(settings.http())
            .listener(command)
            .emergencyHook(lease -> command.kill())
            // Only a warm command can be looked at while it is passive.
            .checksWhileActive(!warm)
            .allowSpecCommands(settings.specCommands())
            .closeTimeout(CLOSING.plus(settings.stopGrace()))
            .start();
    AgentMeters.of(agent).orElseThrow().addToPage(meters -> describe(meters, settings));
  }

  private void describe(Meters meters, RunSettings settings) {
    command.tally.describe(
        meters.part("group", settings.group(), "member", settings.member()), command::runs);
  }

  /**
   * Joins the group, and returns at once.
   *
   * @param output told what happens, a line at a time
   * @throws IOException the guard process can't be started
   */
  public static Supervisor start(RunSettings settings, Consumer<String> output) throws IOException {
    Supervisor supervisor = new Supervisor(settings, output);
    supervisor.notice.say("READY=1\nSTATUS=passive");
    supervisor.tryToRun();
    supervisor.every(LOOK_MILLIS, supervisor::look);
    supervisor.every(LOOK_MILLIS, supervisor::lookAfterGuard);
    supervisor.every(NOTICE_MILLIS, supervisor::tell);
    return supervisor;
  }

  private void every(long millis, Runnable work) {
    var unused = threads.scheduleWithFixedDelay(work, millis, millis, TimeUnit.MILLISECONDS);
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "baton-run");
    thread.setDaemon(true);
    return thread;
  }

  private void look() {
    command.look();
  }

  private void lookAfterGuard() {
    try {
      guard.look();
    } catch (IOException e) {
      output.accept("nobody guards the command: " + e.getMessage());
    }
  }

  private void tell() {
    notice.say("WATCHDOG=1");
    Optional<String> present = agent.problem();
    if (!present.orElse("").equals(problem)) {
      problem = present.orElse("");
      output.accept(problem.isEmpty() ? "no problem any more" : problem);
    }
  }

  private void tryToRun() {
    command.start();
    if (!warm) {
      agent.ready();
    }
  }

  /** Blocks until the command has ended well: it has done what it was there for. */
  public void await() throws InterruptedException {
    done.await();
  }

  /** Stops the command in good order, and hands over. */
  @Override
  public void close() {
    notice.say("STOPPING=1");
    agent.close();
    command.close();
    guard.close();
    threads.shutdownNow();
    notice.close();
  }

  private final class Voice implements Member {
    /** Of a warm command that does not run just now nobody can make an active one. */
    @Override
    public void runs(boolean now) {
      if (warm && now) {
        agent.ready();
      } else if (warm) {
        agent.syncing();
      }
    }

    @Override
    public void done() {
      done.countDown();
    }

    @Override
    public void handOver(String why, Duration absence) {
      output.accept("hands over; no candidate for " + absence.toSeconds() + " s");
      agent.resign(agent.groups().iterator().next(), why);
      agent.unhealthy(why);
      var unused =
          threads.schedule(Supervisor.this::tryToRun, absence.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void say(String line) {
      notice.say("STATUS=" + line);
      output.accept(line);
    }
  }
}
