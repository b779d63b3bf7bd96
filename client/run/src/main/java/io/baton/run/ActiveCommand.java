package io.baton.run;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A command that is active only while its member is. A cold one runs only then, and nobody of it
 * lives when {@link #onPassive} has returned. A warm one always runs, and is killed where it can't
 * be made passive. Guarded by itself; whatever takes long is done without the lock. Long, since all
 * that changes its state is under one lock.
 */
final class ActiveCommand implements RoleListener {
  /** Why a lease is gone already, so that there is no time to stop in good order. */
  private static final Set<Cause> LOST = EnumSet.of(Cause.DEADLINE, Cause.LOST, Cause.SUPERSEDED);

  /** How long a command may take to become active; the group's promote-deadline is shorter. */
  private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final RunSettings settings;
  private final String name;
  private final Guard guard;
  private final Member member;
  private final ScheduledExecutorService threads;
  private final Restarts restarts;
  final CommandTally tally = new CommandTally();
  private final @Nullable RoleSwitch toActive;
  private final @Nullable RoleSwitch toPassive;

  /** Held by whoever tells a warm command its role: what was told last has to be what counts. */
  private final ReentrantLock telling = new ReentrantLock();

  private Map<String, String> told;
  private @Nullable Deadline deadline;
  private @Nullable Child present;
  private volatile @Nullable Child program;
  private boolean away;
  private boolean closing;
  private int runs;

  /**
   * @param name that of the supervisor, in {@link Mark}s
   * @param threads one is not enough: some wait for the command's end
   */
  ActiveCommand(
      RunSettings settings,
      String name,
      Guard guard,
      Member member,
      ScheduledExecutorService threads) {
    this.settings = settings;
    this.name = name;
    this.guard = guard;
    this.member = member;
    this.threads = threads;
    this.restarts = new Restarts(settings.restarts(), settings.restartWindow().toNanos());
    this.told = Told.of(settings);
    RunSettings.Warm warm = settings.warm();
    this.toActive = warm == null ? null : roleSwitch(warm.onActive(), false);
    this.toPassive = warm == null ? null : roleSwitch(warm.onPassive(), true);
  }

  private RoleSwitch roleSwitch(String text, boolean toPassive) {
    if (text.matches("SIG[A-Z0-9]+")) {
      return new SignalSwitch(text, toPassive);
    }
    return text.matches("https?://\\S+")
        ? new HttpSwitch(URI.create(text))
        : new ProgramSwitch(text, this::startProgram);
  }

  private synchronized Child startProgram(List<String> line, Map<String, String> environment)
      throws IOException {
    Child next = Child.start(line, environment, name, ++runs);
    program = next;
    return next;
  }

  // ------------------------------------------------------------------ the role

  @Override
  public void onActive(Lease lease) throws IOException {
    Map<String, String> now = Told.of(settings, lease);
    if (settings.epochFile() != null) {
      new EpochFile(settings.epochFile()).write(now);
    }
    Deadline next = new Deadline(lease);
    synchronized (this) {
      told = now;
      deadline = next;
      away = false; // nobody better was there
    }
    guard.until(next.until());
    member.say("active under epoch " + lease.epoch());
    if (toActive == null) {
      begin();
      requireCommand();
    } else {
      activate(toActive, System.nanoTime() + LONGEST_NANOS);
    }
  }

  /** Tells a warm command that it is active, unless it is not any more. */
  private void activate(RoleSwitch how, long until) throws IOException {
    telling.lock();
    try {
      Child command;
      Map<String, String> now;
      synchronized (this) {
        if (!isCovered()) {
          return;
        }
        command = present;
        now = told;
      }
      if (command == null) {
        throw new IOException("the command does not run just now");
      }
      how.tell(command, now, until);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("it took too long to become active", e);
    } finally {
      telling.unlock();
    }
  }

  /** Nobody holds a lease for nothing. */
  private synchronized void requireCommand() throws IOException {
    if (present == null && !isCovered()) {
      throw new IOException("the lease ran out before the command could begin");
    }
  }

  private synchronized boolean isCovered() {
    Deadline lasting = deadline;
    return lasting != null && lasting.until() - System.nanoTime() > 0;
  }

  @Override
  public void onPassive(Cause cause) {
    Child command;
    Map<String, String> before;
    long until;
    synchronized (this) {
      command = present;
      before = told;
      told = Told.of(settings);
      long lasts = deadline == null ? System.nanoTime() : deadline.until();
      until = LOST.contains(cause) ? System.nanoTime() : Math.min(lasts, stopBy());
      deadline = null;
    }
    boolean stays = command != null && command.isAlive() && becomesPassive(command, before, until);
    if (command != null && !stays) {
      forget(command);
      command.stop(until);
      endTelling();
    }
    guard.until(GuardMain.WITHOUT_END);
    member.say("passive: " + cause.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    forgetEpoch();
    if (toPassive != null && !stays) {
      beginAgain("the command was stopped");
    }
  }

  /**
   * Whether it lives on as a passive one. Who is being told just now that it is active can't be
   * told otherwise in time.
   */
  private boolean becomesPassive(Child command, Map<String, String> before, long until) {
    linger(until);
    if (toPassive == null || !telling.tryLock()) {
      return false;
    }
    try {
      return isPassive(toPassive, command, before, until);
    } finally {
      telling.unlock();
    }
  }

  /** The command is dead, so whoever tells it something is about to find that out. */
  private void endTelling() {
    Child last = program;
    if (last != null) {
      last.kill();
    }
    telling.lock();
    try {
      program = null;
    } finally {
      telling.unlock();
    }
  }

  /** Balancers hear of the order at the same time: what they have sent before is still answered. */
  private void linger(long until) {
    long left = Math.min(settings.linger().toNanos(), until - System.nanoTime());
    try {
      TimeUnit.NANOSECONDS.sleep(left);
    } catch (InterruptedException itTakesTooLong) {
      Thread.currentThread().interrupt();
    }
  }

  /** A warm command that has not become passive for sure is no better than one that is active. */
  private boolean isPassive(RoleSwitch how, Child command, Map<String, String> before, long until) {
    if (until - System.nanoTime() <= 0) {
      return false;
    }
    try {
      how.tell(command, before, until);
      return command.isAlive();
    } catch (IOException e) {
      member.say("has to be killed, since it did not become passive: " + e.getMessage());
    } catch (InterruptedException itTakesTooLong) {
      // Whoever interrupts wants it dead.
    }
    return false;
  }

  private synchronized void forget(Child command) {
    if (present == command) {
      present = null;
    }
  }

  private long stopBy() {
    return System.nanoTime() + settings.stopGrace().toNanos();
  }

  private void forgetEpoch() {
    try {
      if (settings.epochFile() != null) {
        new EpochFile(settings.epochFile()).delete();
      }
    } catch (IOException e) {
      member.say("the epoch file can't be deleted: " + e.getMessage());
    }
  }

  // ------------------------------------------------------------------ the command's own life

  /** Starts what runs whatever the role is, from now on: nothing of a cold command. */
  void start() {
    synchronized (this) {
      away = false;
    }
    if (toActive != null) {
      beginAgain("the command could not be started");
    }
  }

  synchronized boolean runs() {
    return present != null;
  }

  /** Never under a lease that has run out: what is started then nobody would stop in time. */
  private synchronized boolean isWanted() {
    return !closing && !away && present == null && (toActive != null || isCovered());
  }

  private synchronized void begin() throws IOException {
    if (isWanted()) {
      Child next = Child.start(settings.command(), told, name, ++runs);
      present = next;
      tally.starts.incrementAndGet();
      next.id().ifPresent(guard::guard);
      var unused = next.ended().thenRunAsync(() -> ended(next), threads);
      member.runs(true);
    }
  }

  /** The command has ended; this is nothing new where it was stopped. */
  private void ended(Child child) {
    child.kill();
    Ending ending = child.ending();
    OptionalLong pause;
    synchronized (this) {
      if (present != child || closing) {
        return;
      }
      present = null;
      member.runs(false);
      member.say(ending.text());
      if (ending.isGood()) {
        member.done();
        return;
      }
      tally.failures.incrementAndGet();
      pause = restarts.next(System.nanoTime());
    }
    if (pause.isPresent()) {
      var unused =
          threads.schedule(
              () -> beginAgain(ending.text()), pause.getAsLong(), TimeUnit.NANOSECONDS);
    } else {
      handOver(ending.text());
    }
  }

  private void handOver(String why) {
    long absence;
    synchronized (this) {
      away = true;
      absence = restarts.absence(System.nanoTime());
    }
    tally.handovers.incrementAndGet();
    member.handOver(why, Duration.ofNanos(absence));
  }

  /** Under a lease that it had before, a warm one has to be told again. */
  private void beginAgain(String why) {
    try {
      begin();
      if (toActive != null && isCovered()) {
        activate(toActive, System.nanoTime() + LONGEST_NANOS);
      }
    } catch (IOException e) {
      handOver(why + "; it can't be started again: " + e.getMessage());
    }
  }

  /** Tells the guard how long the lease lasts; to be called several times a second. */
  void look() {
    long until;
    synchronized (this) {
      Deadline lasting = deadline;
      if (lasting == null || !lasting.look()) {
        return;
      }
      until = lasting.until();
    }
    guard.until(until);
  }

  /** Stops the command for good, where it still runs. */
  void close() {
    Child child;
    synchronized (this) {
      closing = true;
      child = present;
    }
    if (child != null) {
      child.stop(stopBy());
    }
  }

  /** At once, on whatever thread, and for as long as this lease would have lasted. */
  void kill() {
    Child child;
    synchronized (this) {
      child = present;
      deadline = null;
      told = Told.of(settings);
    }
    if (child != null) {
      child.kill();
    }
  }
}
