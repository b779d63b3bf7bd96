package io.baton.agent.internal.port;

import io.baton.agent.internal.grpc.StatusText;
import io.baton.agent.internal.protocol.agreement.PeerMember;
import io.baton.agent.internal.protocol.agreement.PromiseRequest;
import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.connection.internal.RouteMap;
import io.baton.proto.v1.AgreeRequest;
import io.baton.proto.v1.AgreeResponse;
import io.baton.proto.v1.GapCause;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.proto.v1.SurvivalGap;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/**
 * Finds out whether a peer would receive this member's promise requests. A probe takes the path of
 * a real request, through TLS and authorization, but asks for no promise, because a promise would
 * delay a switchover. Thread-safe.
 *
 * <p>Probes have their own connections, so that they never delay a real request. These are replaced
 * often: an outage begins with a new connection, which an expired certificate or a new firewall
 * rule can prevent while an established one still works.
 */
public final class PeerProber implements PeerChecks.Prober {
  private static final long TIMEOUT_MILLIS = 3_000;

  /** Long enough for a peer that has just joined to fetch its access list. */
  public static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private static final long MAX_CONNECTION_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final int MAX_DETAIL_LENGTH = 200;

  private final CoordinatorChannels channels;
  private final ScheduledExecutorService timer;
  private final Duration retryDelay;

  /** When each route in use was opened, from {@link System#nanoTime}. */
  private final Map<String, Long> openedAt = new HashMap<>();

  public PeerProber(
      CoordinatorChannels channels, ScheduledExecutorService timer, Duration retryDelay) {
    this.channels = channels;
    this.timer = timer;
    this.retryDelay = retryDelay;
  }

  /** Probes the peer, and retries once before it reports a gap. */
  @Override
  public void probe(
      PeerMember peer, PromiseRequest request, Consumer<Optional<SurvivalGap>> onResult) {
    send(
        peer,
        request,
        gap -> {
          if (gap.isEmpty()) {
            onResult.accept(gap);
          } else if (!channels.isClosed()) {
            var _ =
                timer.schedule(
                    () -> send(peer, request, onResult),
                    retryDelay.toMillis(),
                    TimeUnit.MILLISECONDS);
          }
        });
  }

  private void send(
      PeerMember peer, PromiseRequest request, Consumer<Optional<SurvivalGap>> onResult) {
    ManagedChannel channel;
    try {
      channel = channelTo(peer.address());
    } catch (IllegalArgumentException invalidAddress) {
      String detail = String.valueOf(invalidAddress.getMessage());
      onResult.accept(gap(peer, GapCause.GAP_CAUSE_UNREACHABLE, detail));
      return;
    }
    PeerServiceGrpc.newStub(channel)
        .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .agree(
            AgreeRequest.newBuilder()
                .setClusterId(request.clusterId())
                .setGroup(request.group())
                .setMember(request.member())
                .setEpoch(request.epoch())
                .setPeer(request.peer())
                .setProbedIncarnation(request.incarnation())
                .build(),
            new StreamObserver<>() {
              @Override
              public void onNext(AgreeResponse response) {
                onResult.accept(gapOf(peer, response));
              }

              @Override
              public void onError(Throwable failure) {
                onResult.accept(gapOf(peer, Status.fromThrowable(failure)));
              }

              @Override
              public void onCompleted() {}
            });
  }

  /** Also closes the connections to former peers. */
  private synchronized ManagedChannel channelTo(String address) {
    long now = System.nanoTime();
    for (var routes = openedAt.entrySet().iterator(); routes.hasNext(); ) {
      Map.Entry<String, Long> route = routes.next();
      if (now - route.getValue() > MAX_CONNECTION_NANOS) {
        channels.drop(route.getKey());
        routes.remove();
      }
    }
    String route = RouteMap.extraRoute(address, 1);
    openedAt.putIfAbsent(route, now);
    return channels.channelTo(route);
  }

  private static Optional<SurvivalGap> gapOf(PeerMember peer, AgreeResponse response) {
    if (!response.getProbed()) {
      return gap(peer, GapCause.GAP_CAUSE_PEER_TOO_OLD, "");
    }
    return response.getRefusal().isEmpty()
        ? Optional.empty()
        : gap(peer, GapCause.GAP_CAUSE_WRONG_PROCESS, response.getRefusal());
  }

  private static Optional<SurvivalGap> gapOf(PeerMember peer, Status status) {
    // The description of a timeout has figures that would make every result a change.
    return status.getCode() == Status.Code.DEADLINE_EXCEEDED
        ? gap(peer, GapCause.GAP_CAUSE_UNREACHABLE, "no response in time")
        : gap(peer, causeOf(status), StatusText.of(status));
  }

  private static GapCause causeOf(Status status) {
    for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        return GapCause.GAP_CAUSE_CERTIFICATE;
      }
    }
    return switch (status.getCode()) {
      case UNAUTHENTICATED -> GapCause.GAP_CAUSE_CERTIFICATE;
      case PERMISSION_DENIED -> GapCause.GAP_CAUSE_PERMISSION;
      case UNIMPLEMENTED -> GapCause.GAP_CAUSE_WRONG_PROCESS;
      default -> GapCause.GAP_CAUSE_UNREACHABLE;
    };
  }

  private static Optional<SurvivalGap> gap(PeerMember peer, GapCause cause, String detail) {
    return Optional.of(
        SurvivalGap.newBuilder()
            .setCause(cause)
            .setMember(peer.member())
            .setAddress(peer.address())
            .setDetail(detail.substring(0, Math.min(MAX_DETAIL_LENGTH, detail.length())))
            .build());
  }
}
