package io.baton.run.api;

import io.baton.agent.Agent;
import io.baton.agent.GroupHandle;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.agent.internal.concurrent.RuntimeThreads;
import io.baton.agent.internal.runtime.GroupTimes;
import io.baton.agent.watch.GroupWatch;
import io.baton.files.internal.fitness.Condition;
import io.baton.run.VitalTask;
import io.baton.run.api.http.SocketServer;
import io.baton.run.core.Outcome;
import io.baton.run.guard.GuardClient;
import io.baton.run.guard.GuardDeadline;
import io.baton.run.os.SocketDirectory;
import io.baton.run.os.ThisProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The local API of one member: its socket, its grants and their threads. Thread-safe. */
public final class LocalApi implements AutoCloseable {
  /** The environment variable that gives the command the socket's path. */
  public static final String SOCKET_VARIABLE = "BATON_SOCKET";

  private static final long TICK_MILLIS = 100;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final int MIN_CONNECTIONS = 12;
  private static final int MAX_CONNECTIONS = 3_072;

  /** The file descriptors that are left for the agent, which must always be able to reconnect. */
  private static final int RESERVED_DESCRIPTORS = 256;

  /** Receives what the API learns about the program. No method may block. */
  public interface Listener {
    /** Reports why the program is not ready, or an empty string if it is. */
    void onReadiness(String notReadyReason);

    /** Reports why the active role is unused, or an empty string if that is no longer so. */
    void onUnusedRole(String explanation);

    /**
     * Reports that a holder of the role has failed or was killed, without having been asked to end.
     */
    void onRoleFailed(Outcome failure);

    /** Reports whether the program wants the role, at the start and then several times a second. */
    void onRoleDemand(boolean wanted);

    /** Returns how long work may give no sign of progress, or zero for no limit. */
    Duration maxSilence();

    /** Reports a condition of the work under a grant, in place of that grant's earlier one. */
    void onCondition(String grantId, Condition condition, OptionalLong workedAtNanos);

    void onConditionEnded(String grantId);

    /** Reports when silent work, which is about to be stopped, was last known to run. */
    void onLastWorked(Lease lease, OptionalLong workedAtNanos);

    /** Reports that the work of one of the member's several slots hangs or has failed. */
    void onSlotFailed(Lease lease, String reason);

    /** Reports that the API cannot work any more. */
    void onDefect(String reason);

    void log(String line);
  }

  /**
   * The member that the API serves.
   *
   * @param stopGrace how long a holder may take to finish, or empty for the demote deadline
   */
  public record Member(String group, String id, Optional<Duration> stopGrace) {}

  private final Member member;
  private final ApiSettings settings;
  private final GuardClient guard;
  private final Listener listener;
  private final SocketFile socket;
  private final GroupTerms terms;
  private final GuardDeadline deadline;
  private final GrantKeeper keeper;
  private final MemberSlots slots;
  private final RoleGrants roles;
  private final GrantThreads threads;
  private final RoleDemand demand;
  private final int maxConnections =
      Math.max(
          MIN_CONNECTIONS,
          Math.min(MAX_CONNECTIONS, ThisProcess.openFileLimit() - RESERVED_DESCRIPTORS));
  private final ScheduledThreadPoolExecutor timers =
      new ScheduledThreadPoolExecutor(1, RuntimeThreads.named("baton-api-timer"));
  private volatile @Nullable GroupWatch watch;
  private volatile @Nullable SocketServer server;
  private boolean roleUnused;

  /** Creates the socket. Connections wait until {@link #start}. */
  public LocalApi(Member member, ApiSettings settings, GuardClient guard, Listener listener)
      throws IOException {
    this.member = member;
    this.settings = settings;
    this.guard = guard;
    this.listener = listener;
    Path chosen = settings.socket();
    socket =
        chosen == null ? SocketFile.below(SocketDirectory.defaultParents()) : SocketFile.at(chosen);
    terms = new GroupTerms(member.stopGrace());
    deadline = new GuardDeadline(guard);
    demand = new RoleDemand(settings.roleOptional());
    slots = new MemberSlots(terms);
    keeper =
        new GrantKeeper(
            member.group(),
            guard,
            deadline,
            terms,
            new GrantWatcher.Context(slots, this::heardUntilNanos, listener));
    roles = new RoleGrants(slots, keeper, listener);
    threads = new GrantThreads(maxConnections * 2 / 3, listener::log);
    timers.setRemoveOnCancelPolicy(true);
  }

  private long heardUntilNanos() {
    SocketServer started = server;
    return started == null ? System.nanoTime() : started.heardUntilNanos();
  }

  public Path socketPath() {
    return socket.path();
  }

  /** Returns the listener that must be told of the member's leases. */
  ApiLeases leaseListener(RoleListener supervisor) {
    return new ApiLeases(roles, supervisor);
  }

  /** Begins to serve requests. */
  public void start(Agent agent) throws IOException {
    GroupWatch opened = settings.watch().group(member.group()).open();
    watch = opened;
    GroupHandle group = agent.group(member.group());
    StatusRoutes status = new StatusRoutes(member.id(), slots, opened, threads);
    GrantRoutes grants =
        new GrantRoutes(new JobWork.Context(group, keeper, timers), roles, threads, demand);
    Router router =
        new Router(new CommandProcesses(guard::pid), grants, status, listener::onReadiness);
    server =
        new SocketServer(
            socket.listener(),
            new SocketServer.Limits(maxConnections, REQUEST_TIMEOUT),
            router::identify,
            listener::log);
    listener.onRoleDemand(false);
    var _ =
        timers.scheduleWithFixedDelay(
            new VitalTask(() -> tick(agent, status), listener::onDefect),
            0,
            TICK_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  private void tick(Agent agent, StatusRoutes status) {
    GroupTimes.of(agent, member.group()).map(GroupTimes::ttl).ifPresent(terms::setTtl);
    slots.dispatch();
    status.publish();
    boolean active = !slots.current().isEmpty();
    listener.onRoleDemand(demand.isWanted(System.nanoTime(), slots.isAnyHeldOrAwaited(), active));
    boolean idle = active && !slots.isAnyHeld();
    if (demand.isUnused(System.nanoTime(), idle) != roleUnused) {
      roleUnused = !roleUnused;
      listener.onUnusedRole(
          roleUnused
              ? "no process has asked for the active role for "
                  + RoleDemand.LIMIT.toSeconds()
                  + " s"
              : "");
    }
  }

  /** Passes renewals on to the guard. Call it several times a second, on a thread of its own. */
  public void refreshDeadline() {
    deadline.enforce();
  }

  /** Waits until every grant has ended, and the guard is disarmed. */
  public void awaitNoGrants() throws InterruptedException {
    deadline.awaitDisarmed();
  }

  /**
   * Refuses further grants. Close the agent next, which asks the holders to finish.
   *
   * @param grace the time after which a holder is killed
   */
  public void beginShutdown(Duration grace) {
    terms.beginShutdown(grace);
    threads.beginShutdown();
  }

  /** Closes all connections, and deletes the socket. */
  @Override
  public void close() {
    Optional.ofNullable(server).ifPresent(SocketServer::close);
    Optional.ofNullable(watch).ifPresent(GroupWatch::close);
    timers.shutdownNow();
    threads.close();
    socket.close();
  }
}
