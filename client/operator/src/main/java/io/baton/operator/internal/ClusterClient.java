package io.baton.operator.internal;

import io.baton.operator.ExitCode;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.proto.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.baton.proto.v1.ErrorCode;
import io.baton.proto.v1.GetGroupRequest;
import io.baton.proto.v1.HelloRequest;
import io.baton.proto.v1.HelloResponse;
import io.baton.proto.v1.ListEventsRequest;
import io.baton.proto.v1.RequestId;
import io.baton.tls.Credentials;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks the cluster, by way of any of its coordinators: follows the leader's name, goes round those
 * that don't answer, and asks again while no leader is known, for as long as the timeout lasts. A
 * command keeps its request id through all of that, so it runs at most once.
 *
 * <p>Methods block for at most the timeout (plus a second, to say who is there if nobody was of
 * use) and throw {@link CommandFailure}. One thread. Long, since each kind of request has its own
 * rule for asking again.
 */
public final class ClusterClient implements AutoCloseable {
  /** A frozen coordinator accepts connections; another one may know better. */
  private static final Duration ATTEMPT = Duration.ofMillis(1_500);

  private static final Duration HELLO = CoordinatorProbe.PATIENCE;
  private static final long PAUSE_MILLIS = 100;

  /** An attempt with less time than this would only cast doubt on a clear refusal before it. */
  private static final Duration LEAST_ATTEMPT = Duration.ofMillis(200);

  /** What a failure of a request allows. */
  private enum Kind {
    /** May be asked of anybody, and again. */
    LOCAL_READ,
    /** The leader's; may be asked again. */
    READ,
    /** The leader's; may be asked again, since it carries an id. */
    COMMAND,
    /** The leader's; must not be asked again once it may have happened. */
    ONCE
  }

  private final ChannelPool channels;
  private final CoordinatorSelector route;
  private final Duration timeout;
  private final Consumer<String> notices;
  private final String client = UUID.randomUUID().toString();
  private long sequence;
  private @Nullable Deadline end;

  /** The last attempt at the present request that may have been carried out. */
  private @Nullable CallFailure inDoubt;

  /**
   * Opens nothing yet.
   *
   * @param endpoints at least one
   * @param timeout how long a request may take, retries included
   * @param notices takes a line for people when something is worth knowing on the way
   */
  public ClusterClient(List<Endpoint> endpoints, Duration timeout, Consumer<String> notices) {
    this(endpoints, Credentials.ofThisProcess(), timeout, notices);
  }

  /** The same with other credentials than this process's. */
  public ClusterClient(
      List<Endpoint> endpoints,
      Credentials credentials,
      Duration timeout,
      Consumer<String> notices) {
    this(endpoints, new ChannelPool(credentials), timeout, notices);
  }

  /** The same over connections that others may use as well; closing it ends them for all. */
  ClusterClient(
      List<Endpoint> endpoints, ChannelPool channels, Duration timeout, Consumer<String> notices) {
    this.channels = channels;
    this.route = new CoordinatorSelector(endpoints);
    this.timeout = timeout;
    this.notices = notices;
  }

  /** All further requests share this end; one that begins at it, or after it, has a second. */
  public void endBy(Deadline all) {
    end = all;
  }

  private Deadline deadline() {
    Duration left = end == null ? timeout : end.left();
    Duration allowed = left.compareTo(HELLO) < 0 ? HELLO : left;
    return Deadline.in(allowed.compareTo(timeout) < 0 ? allowed : timeout);
  }

  /** A read; linearizable unless local. */
  public <T> T read(boolean local, Function<AdminServiceBlockingStub, T> request) {
    return ask(local ? Kind.LOCAL_READ : Kind.READ, request);
  }

  /** A command; tried again under the same id until its outcome is known. */
  public <T> T command(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    return commands(1, request);
  }

  /** The same where one request stands for several commands. */
  <T> T commands(int count, BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    RequestId.Builder id = nextId().toBuilder();
    sequence += count - 1;
    return ask(
        Kind.COMMAND,
        stub -> {
          try {
            return request.apply(stub, id.build());
          } catch (StatusRuntimeException failure) {
            if (inDoubt != null || !CallFailure.isStale(failure)) {
              throw failure;
            }
            // The greeting was of a coordinator that is far behind, and nobody can have run the
            // command.
            long base = stub.hello(HelloRequest.getDefaultInstance()).getRevision();
            if (base <= id.getBaseRevision()) {
              throw failure;
            }
            return request.apply(stub, id.setBaseRevision(base).build());
          }
        });
  }

  /** A command that is only to be tried: whatever is heard of it, nothing was done. */
  public <T> T trial(BiFunction<AdminServiceBlockingStub, RequestId, T> request) {
    RequestId id = nextId();
    return ask(Kind.READ, stub -> request.apply(stub, id));
  }

  private RequestId nextId() {
    long base = hello().getRevision();
    sequence++;
    return RequestId.newBuilder()
        .setClient(client)
        .setSequence(sequence)
        .setBaseRevision(base)
        .setAnsweredBelow(sequence)
        .build();
  }

  /** A command without an id: not repeated once it may have happened. */
  public <T> T once(Function<AdminServiceBlockingStub, T> request) {
    hello();
    return ask(Kind.ONCE, request);
  }

  /** A coordinator's greeting, whoever answers first. */
  public HelloResponse hello() {
    return ask(Kind.LOCAL_READ, stub -> stub.hello(HelloRequest.getDefaultInstance()));
  }

  /**
   * Those of the given addresses at which a coordinator answers now. Takes little more than a
   * second at most.
   */
  public List<String> answering(Collection<String> addresses) {
    return List.copyOf(greetings(addresses).keySet());
  }

  /** The same, with what each says of itself. */
  public SortedMap<String, HelloResponse> greetings(Collection<String> addresses) {
    return new CoordinatorProbe(channels).at(addresses);
  }

  /** What the coordinator there has applied; -1 where it does not answer within a second. */
  public long revisionAt(String address) {
    return new CoordinatorProbe(channels).at(address).map(HelloResponse::getRevision).orElse(-1L);
  }

  /**
   * Whether the leader knows of no such group. Takes a second at most for each coordinator that
   * doesn't answer; false where nobody can say.
   */
  public boolean lacksGroup(String name) {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(name).build();
    for (Endpoint endpoint : route.known()) {
      try {
        var unused =
            AdminServiceGrpc.newBlockingStub(channels.to(endpoint))
                .withDeadlineAfter(HELLO.toMillis(), TimeUnit.MILLISECONDS)
                .getGroup(request);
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

  /** Follows the cluster's events; see {@link EventStream}. */
  public EventStream events() {
    return new EventStream(route, channels, this::hello, this::oldestRevision, notices, timeout);
  }

  /** Follows a group's picture; see {@link GroupViewStream}. */
  public GroupViewStream picture() {
    return new GroupViewStream(route, channels, notices, timeout);
  }

  private long oldestRevision() {
    ListEventsRequest request = ListEventsRequest.newBuilder().setLocal(true).setLimit(1).build();
    return read(true, stub -> stub.listEvents(request)).getCompactedRevision() + 1;
  }

  private <T> T ask(Kind kind, Function<AdminServiceBlockingStub, T> request) {
    Deadline deadline = deadline();
    CallFailure last;
    CallFailure lastWord = null;
    inDoubt = null;
    do {
      Endpoint endpoint = kind == Kind.LOCAL_READ ? route.any() : route.leaderOrAny();
      DeliveryTracker handedOver = new DeliveryTracker();
      try {
        T answer = request.apply(stub(endpoint, kind, deadline).withInterceptors(handedOver));
        route.answered();
        return answer;
      } catch (StatusRuntimeException failure) {
        last = CallFailure.of(endpoint, failure, handedOver.happened());
      }
      if (!mayRepeat(kind, last)) {
        throw last.toFailure();
      }
      lastWord = last.fromCoordinator() ? last : lastWord;
      inDoubt = last.outcomeUnknown() ? last : inDoubt;
      reroute(last);
    } while (pause(deadline));
    if (kind == Kind.COMMAND && inDoubt != null) {
      throw inDoubt.unknownOutcome();
    }
    throw outOfTime(last, lastWord);
  }

  private AdminServiceBlockingStub stub(Endpoint endpoint, Kind kind, Deadline deadline) {
    Duration limit = kind == Kind.ONCE ? deadline.left() : deadline.leftAtMost(ATTEMPT);
    return AdminServiceGrpc.newBlockingStub(channels.to(endpoint))
        .withDeadlineAfter(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
  }

  private static boolean mayRepeat(Kind kind, CallFailure failure) {
    return failure.notTried() || (kind != Kind.ONCE && failure.outcomeUnknown());
  }

  private void reroute(CallFailure failure) {
    if (failure.notLeader()) {
      route.told(failure.by(), failure.detail().getLeader());
    } else if (failure.fromCoordinator()) {
      route.stay();
    } else {
      route.unreachable(failure.by());
    }
  }

  /** False when there is no time for another attempt. */
  private boolean pause(Deadline deadline) {
    if (!allowsAttempt(deadline)) {
      return false;
    }
    if (route.exhausted()) {
      try {
        Thread.sleep(deadline.leftAtMost(Duration.ofMillis(PAUSE_MILLIS)).toMillis());
      } catch (InterruptedException interrupted) {
        throw interrupted();
      }
    }
    return allowsAttempt(deadline);
  }

  private static boolean allowsAttempt(Deadline deadline) {
    return deadline.left().compareTo(LEAST_ATTEMPT) >= 0;
  }

  private CommandFailure outOfTime(CallFailure last, @Nullable CallFailure lastWord) {
    if (lastWord != null && lastWord.notTried() && !lastWord.notLeader()) {
      return lastWord.toFailure();
    }
    List<String> there =
        lastWord != null
            ? List.of()
            : answering(route.known().stream().map(Endpoint::toString).toList());
    if (lastWord == null && there.isEmpty()) {
      return unreachable(last);
    }
    if (last.silent() && there.contains(last.by().toString())) {
      return new CommandFailure(
          ExitCode.OUTCOME_OPEN,
          last.by() + " did not answer in time, though it is there; allow it more: --timeout 1m");
    }
    return new CommandFailure(
        ExitCode.NO_LEADER,
        "coordinators answer, but none leads (no quorum?); look at: baton status --local");
  }

  private CommandFailure unreachable(CallFailure last) {
    String all = route.known().stream().map(Endpoint::toString).collect(Collectors.joining(", "));
    return new CommandFailure(
        ExitCode.UNREACHABLE,
        "no coordinator answers at "
            + all
            + " ("
            + last.message()
            + "); start one (baton server) or name others with -e or BATON_ENDPOINTS");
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
