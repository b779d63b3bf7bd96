package io.baton.operator.internal;

import io.baton.connection.internal.AddressSelector;
import io.baton.connection.internal.ConnectionPool;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.watch.EventStream;
import io.baton.operator.internal.watch.GroupViewStream;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.LeaderAddress;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.RequestId;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the cluster through any of its coordinators. A follower relays a request while
 * the client has no connection to the leader. The client follows leader hints, skips coordinators
 * that do not respond, and retries while no leader is known, until the timeout expires. A command
 * keeps its request id across retries, so it is executed at most once.
 *
 * <p>Methods throw {@link CommandFailure} if they fail. They block for at most the timeout, or the
 * {@linkplain #awaitSlowResponses limit for slow responses}, plus one second to probe which
 * coordinators are reachable if no attempt got a response. This class is not thread-safe.
 */
public final class ClusterClient implements AutoCloseable {
  /**
   * The time limit for one attempt. A frozen coordinator still accepts connections, so the client
   * must move on to another one. The limit doubles whenever a request that was sent times out,
   * because commits may be slow.
   */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(1_500);

  private static final Duration PROBE_TIMEOUT = CoordinatorProbe.TIMEOUT;
  private static final long BACKOFF_MILLIS = 100;

  /** How long redirects are endured on one connection. A balancer may pick better next time. */
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

  /**
   * The minimum time that an attempt needs. A shorter attempt would probably time out, and turn an
   * earlier definite rejection into an unknown outcome.
   */
  private static final Duration MIN_ATTEMPT_TIME = Duration.ofMillis(200);

  private static final String OLD_LEADER =
      "the leader runs Baton 0.6.0 or earlier, which cannot report the outcome of a move; upgrade the"
          + " coordinators first, make an upgraded one the leader with baton coordinator transfer,"
          + " or use the CLI of 0.6.0";

  /** Determines where a request is sent, and whether it can be retried. */
  private enum Kind {
    /** A read that any coordinator can serve. It can be retried. */
    LOCAL_READ,
    /** A read that only the leader serves. It can be retried. */
    READ,
    /** A command for the leader. It can be retried, because its request id prevents duplicates. */
    COMMAND,
    /**
     * A command for the leader without a request id. It is not retried once it may have been
     * executed.
     */
    ONCE
  }

  private final ConnectionPool channels;

  /** Selects for local reads and watches, which stay with the first endpoint that responds. */
  private final AddressSelector selector;

  private final AddressSelector leaderSelector;
  private final Duration timeout;
  private final Consumer<String> notices;

  /**
   * Created for the first request id, so that a read does not initialize the security providers.
   */
  private @Nullable String client;

  private @Nullable HelloResponse lastHello;
  private long sequence;
  private @Nullable Deadline overallDeadline;
  private Duration slowResponseLimit;

  /** The last attempt of the current request whose outcome is unknown, or null if there is none. */
  private @Nullable CallFailure inDoubt;

  /**
   * Creates a client. It opens no connection yet.
   *
   * @param endpoints the coordinators' addresses; must not be empty
   * @param timeout the time limit for each request, including retries
   * @param notices receives human-readable notices, for example that a watch has reconnected
   */
  public ClusterClient(
      List<HostPort> endpoints,
      Credentials credentials,
      Duration timeout,
      Consumer<String> notices) {
    this(endpoints, new ConnectionPool(credentials), timeout, notices);
  }

  /**
   * Creates a client on a channel pool that may be shared. Closing the client closes the pool for
   * all of its users.
   */
  ClusterClient(
      List<HostPort> endpoints,
      ConnectionPool channels,
      Duration timeout,
      Consumer<String> notices) {
    this.channels = channels;
    List<String> addresses = endpoints.stream().map(HostPort::toString).toList();
    this.selector = new AddressSelector(addresses, 0, address -> false);
    this.leaderSelector = new AddressSelector(addresses, 0, channels::isConnected);
    this.timeout = timeout;
    this.slowResponseLimit = timeout;
    this.notices = notices;
  }

  /**
   * Returns a client whose only endpoint is the given one. It shares this client's connections, so
   * the caller must not close it.
   */
  ClusterClient forEndpoint(HostPort endpoint) {
    return new ClusterClient(List.of(endpoint), channels, timeout, notices);
  }

  /**
   * Sets one deadline for all further requests. A request that starts near or after the deadline
   * still gets one second.
   */
  public void setOverallDeadline(Deadline all) {
    overallDeadline = all;
  }

  /**
   * Lets a request take up to the given time for as long as its attempts time out. A refusal is an
   * answer, but on a busy machine, this process's own first TLS handshake can outlast the timeout.
   */
  public void awaitSlowResponses(Duration limit) {
    slowResponseLimit = limit;
  }

  private Deadline deadline(Duration limit) {
    Duration left = overallDeadline == null ? limit : overallDeadline.remaining();
    Duration allowed = left.compareTo(PROBE_TIMEOUT) < 0 ? PROBE_TIMEOUT : left;
    return Deadline.in(allowed.compareTo(limit) < 0 ? allowed : limit);
  }

  /** Performs a read, which is linearizable unless {@code local} is true. */
  public <T> T read(boolean local, Function<AdminServiceBlockingStub, T> request) {
    return execute(local ? Kind.LOCAL_READ : Kind.READ, request);
  }

  /**
   * Performs a linearizable read that coordinators of 0.6.0 lack. They cannot relay it either, so
   * the client then turns to the leader itself.
   *
   * @param until when to stop retrying, if that is before the timeout
   * @throws CommandFailure with {@link ExitCode#PRECONDITION} if the leader lacks the call
   */
  public <T> T readFromLeader(
      @Nullable Deadline until, Function<AdminServiceBlockingStub, T> request) {
    Deadline overall = overallDeadline;
    overallDeadline = until == null ? overall : until;
    try {
      Function<AdminServiceBlockingStub, Optional<T>> ifServed =
          stub -> {
            try {
              return Optional.of(request.apply(stub));
            } catch (StatusRuntimeException failure) {
              if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
              }
              return Optional.empty();
            }
          };
      return execute(Kind.READ, ifServed)
          .or(() -> {
            var _ = preferLeader(hello()).map(this::revisionAt);
            return execute(Kind.READ, ifServed);
          })
          .orElseThrow(() -> new CommandFailure(ExitCode.PRECONDITION, OLD_LEADER));
    } finally {
      overallDeadline = overall;
    }
  }

  /**
   * Sends a command, and retries it with the same request id until its outcome is known or the
   * timeout expires.
   */
  public <T> T command(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    return commands(1, request);
  }

  /** Sends one request that contains several commands, and reserves a sequence number for each. */
  <T> T commands(int count, BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    RequestId.Builder id = nextId().toBuilder();
    sequence += count - 1;
    return execute(
        Kind.COMMAND,
        stub -> {
          try {
            return request.apply(stub, id.build());
          } catch (StatusRuntimeException failure) {
            if (inDoubt != null || !CallFailure.isStale(failure)) {
              throw failure;
            }
            // The base revision came from a coordinator that is far behind, and no attempt can have
            // been executed. Retry with this coordinator's revision.
            long base = stub.hello(HelloRequest.getDefaultInstance()).getRevision();
            if (base <= id.getBaseRevision()) {
              throw failure;
            }
            return request.apply(stub, id.setBaseRevision(base).build());
          }
        });
  }

  /** Sends a validate-only command. It changes nothing, so it is retried like a read. */
  public <T> T dryRun(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    RequestId id = nextId();
    return execute(Kind.READ, stub -> request.apply(stub, id));
  }

  private RequestId nextId() {
    HelloResponse hello = hello();
    long base = hello.getRevision();
    if (client == null) {
      client = UUID.randomUUID().toString();
    } else {
      // From the second command on, a direct connection is worth its handshake.
      preferLeader(hello).ifPresent(leader -> channels.channelTo(leader).getState(true));
    }
    sequence++;
    return RequestId.newBuilder()
        .setClient(client)
        .setSequence(sequence)
        .setBaseRevision(base)
        .setAnsweredBelow(sequence)
        .build();
  }

  /** Sends a command that has no request id. It is not retried once it may have been executed. */
  public <T> T sendWithoutRetry(Function<AdminServiceBlockingStub, T> request) {
    // These commands can change the leader, which would end a relay and hide their outcome.
    var _ = preferLeader(hello()).map(this::revisionAt);
    return execute(Kind.ONCE, request);
  }

  /**
   * Notes the leader that a follower has named, and returns its address if it has no connection.
   */
  private Optional<String> preferLeader(HelloResponse hello) {
    String leader = addressOf(hello.getLeader());
    if (leader.isEmpty() || hello.getLeader().getId().equals(hello.getCoordinatorId())) {
      leaderSelector.setLeader(hello.getLeader().getTerm(), leader.isEmpty() ? "" : selector.any());
      return Optional.empty();
    }
    leaderSelector.setLeader(hello.getLeader().getTerm(), leader);
    return channels.isConnected(leader) ? Optional.empty() : Optional.of(leader);
  }

  private static String addressOf(LeaderAddress hint) {
    try {
      return hint.getAddress().isEmpty() ? "" : Endpoint.parse(hint.getAddress()).toString();
    } catch (CommandFailure invalid) {
      return "";
    }
  }

  /** Returns the channel to an endpoint, unless the client has been closed. */
  public static ManagedChannel channel(ConnectionPool pool, HostPort endpoint) {
    if (pool.isClosed()) {
      throw new CommandFailure(ExitCode.INTERRUPTED, "the client is closed");
    }
    return pool.channelTo(endpoint.toString());
  }

  /** Returns the Hello response of the first coordinator that responds. */
  public HelloResponse hello() {
    HelloResponse hello =
        execute(Kind.LOCAL_READ, stub -> stub.hello(HelloRequest.getDefaultInstance()));
    lastHello = hello;
    return hello;
  }

  /**
   * Returns the coordinators' maximum election timeout. Sends no request if a command or a Hello
   * request has been sent before.
   */
  public long electionMaxMillis() {
    return (lastHello == null ? hello() : lastHello).getElectionMaxMillis();
  }

  /**
   * Returns those of the given addresses at which a coordinator responds. This blocks for little
   * more than one second at most.
   */
  public List<String> reachableAddresses(Collection<String> addresses) {
    return List.copyOf(probe(addresses).keySet());
  }

  /**
   * Returns the Hello responses of the coordinators that respond at the given addresses, by
   * address.
   */
  public SortedMap<String, HelloResponse> probe(Collection<String> addresses) {
    return new CoordinatorProbe(channels).probe(addresses);
  }

  /**
   * Returns the revision that the coordinator at an address has applied, or -1 if it does not
   * respond within one second.
   */
  public long revisionAt(String address) {
    return new CoordinatorProbe(channels)
        .probe(address)
        .map(HelloResponse::getRevision)
        .orElse(-1L);
  }

  /**
   * Returns true if the leader confirms that the group does not exist, and false if the group
   * exists or no leader responds. This blocks for up to one second for each unresponsive
   * coordinator.
   */
  public boolean isGroupMissing(String name) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    for (String address : selector.known()) {
      HostPort endpoint = HostPort.parse(address);
      try {
        var _ = stub(endpoint, Kind.READ, PROBE_TIMEOUT).getGroup(request);
        return false;
      } catch (StatusRuntimeException failure) {
        if (CallFailure.of(endpoint, failure, true).detail().getCode()
            == ErrorCode.ERROR_CODE_NOT_FOUND) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns a new stream of the cluster's events. */
  public EventStream events() {
    return new EventStream(selector, channels, this::hello, this::oldestRevision, notices, timeout);
  }

  /** Returns a new stream of a group's view and its changes. */
  public GroupViewStream groupView() {
    return new GroupViewStream(selector, channels, notices, timeout);
  }

  private long oldestRevision() {
    ListEventsRequest request = ListEventsRequest.newBuilder().setLocal(true).setLimit(1).build();
    return read(true, stub -> stub.listEvents(request)).getCompactedRevision() + 1;
  }

  private <T> T execute(Kind kind, Function<AdminServiceBlockingStub, T> request) {
    Deadline latest = deadline(slowResponseLimit);
    Deadline deadline = deadline(timeout);
    CallFailure last;
    CallFailure lastRejection = null;
    inDoubt = null;
    Duration attemptTimeout = ATTEMPT_TIMEOUT;
    Deadline reconnectAt = Deadline.in(RECONNECT_INTERVAL);
    int failures = 0;
    do {
      HostPort endpoint =
          HostPort.parse(kind == Kind.LOCAL_READ ? selector.any() : leaderSelector.forLeader());
      Duration limit =
          kind == Kind.ONCE ? latest.remaining() : latest.remainingAtMost(attemptTimeout);
      DeliveryTracker delivery = new DeliveryTracker();
      try {
        T response = request.apply(stub(endpoint, kind, limit).withInterceptors(delivery));
        leaderSelector.onSuccess();
        return response;
      } catch (StatusRuntimeException failure) {
        last = CallFailure.of(endpoint, failure, delivery.wasSent());
      }
      if (!canRetry(kind, last)) {
        throw last.toFailure();
      }
      lastRejection = last.isFromCoordinator() ? last : lastRejection;
      inDoubt = last.isOutcomeUnknown() ? last : inDoubt;
      attemptTimeout =
          attemptTimeout.multipliedBy(last.timedOutAfterSend() && kind != Kind.LOCAL_READ ? 2 : 1);
      if (last.timedOut() || (last.isNotLeader() && reconnectAt.hasPassed())) {
        channels.reconnect(endpoint.toString(), last.timedOut() ? limit.toNanos() : 0);
        reconnectAt = Deadline.in(RECONNECT_INTERVAL);
      }
      if (last.timedOut()) {
        deadline = Deadline.in(latest.remainingAtMost(timeout));
      }
      reroute(kind, last);
    } while (backOff(deadline, ++failures));
    if (kind == Kind.COMMAND && inDoubt != null) {
      throw inDoubt.unknownOutcome();
    }
    throw timeoutFailure(last, lastRejection);
  }

  private AdminServiceBlockingStub stub(HostPort endpoint, Kind kind, Duration limit) {
    Metadata headers = kind == Kind.LOCAL_READ ? new Metadata() : ConnectionPool.relayHeaders();
    return AdminServiceGrpc.newBlockingStub(channel(channels, endpoint))
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .withDeadlineAfter(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
  }

  private static boolean canRetry(Kind kind, CallFailure failure) {
    return failure.wasNotExecuted() || (kind != Kind.ONCE && failure.isOutcomeUnknown());
  }

  /** After any other error of a coordinator than a redirect, the same one is tried again. */
  private void reroute(Kind kind, CallFailure failure) {
    if (failure.isFromCoordinator() && !failure.isNotLeader()) {
      return;
    }
    String address = failure.endpoint().toString();
    String leader = addressOf(failure.detail().getLeader());
    if (!leader.isEmpty()) {
      List<String> known = new ArrayList<>(selector.known());
      known.add(leader);
      selector.discover(known, 0);
      leaderSelector.discover(known, 0);
      leaderSelector.onHint(failure.detail().getLeader().getTerm(), leader);
    }
    leaderSelector.onFailure(address);
    leaderSelector.retryLeader(leader);
    if (kind == Kind.LOCAL_READ || leader.isEmpty()) {
      selector.onFailure(address);
    }
  }

  /**
   * Backs off if every coordinator has been tried. Returns false if there is no time left for
   * another attempt.
   */
  private boolean backOff(Deadline deadline, int failures) {
    if (!allowsAttempt(deadline)) {
      return false;
    }
    if (failures % (selector.known().size() + 1) == 0) {
      deadline.sleep(Duration.ofMillis(BACKOFF_MILLIS));
    }
    return allowsAttempt(deadline);
  }

  private static boolean allowsAttempt(Deadline deadline) {
    return deadline.remaining().compareTo(MIN_ATTEMPT_TIME) >= 0;
  }

  private CommandFailure timeoutFailure(CallFailure last, @Nullable CallFailure lastRejection) {
    if (lastRejection != null
        && lastRejection.wasNotExecuted()
        && (!lastRejection.isNotLeader() || lastRejection.detail().getAwaitsCluster())) {
      return lastRejection.toFailure();
    }
    List<String> reachable =
        lastRejection != null ? List.of() : reachableAddresses(selector.known());
    if (lastRejection == null && reachable.isEmpty()) {
      return unreachable(last);
    }
    if (last.timedOutAfterSend() && reachable.contains(last.endpoint().toString())) {
      return new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          last.endpoint()
              + " is reachable, but the request timed out; allow more time, for example with"
              + " --timeout 1m");
    }
    boolean reportedLeaderless =
        lastRejection != null && lastRejection.detail().getLeader().getAddress().isEmpty();
    return new CommandFailure(
        ExitCode.NO_LEADER,
        "coordinators are reachable, but "
            + (reportedLeaderless
                ? "there is no leader (quorum may be lost)"
                : "no leader responded in time; if the cluster is only slow, raise --timeout")
            + "; for details, run: baton status --local");
  }

  private CommandFailure unreachable(CallFailure last) {
    String all = String.join(", ", selector.known());
    return new CommandFailure(
        ExitCode.UNREACHABLE,
        "no coordinator is reachable at %s (%s); %s".formatted(all, last.message(), remedy(last)));
  }

  private static String remedy(CallFailure failure) {
    if (failure.isCertificateRejected()) {
      return "use a host name that is in the certificate, and check the CA in BATON_CREDENTIALS";
    }
    return failure.timedOut()
        ? "if this machine or the network is slow, raise --timeout; otherwise check the"
            + " coordinators, and their addresses in -e, BATON_ENDPOINTS or BATON_CREDENTIALS"
        : "specify the cluster with -e or BATON_ENDPOINTS, or set BATON_CREDENTIALS to the admin"
            + " directory of baton bundle; if there is no cluster yet, start one with baton server";
  }

  public static CommandFailure interrupted() {
    Thread.currentThread().interrupt();
    return new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
  }

  @Override
  public void close() {
    channels.close();
  }
}
