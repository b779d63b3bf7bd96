package io.baton.agent.internal.port;

import io.baton.agent.internal.grpc.StatusText;
import io.baton.agent.internal.runtime.SharedRuntime;
import io.baton.proto.v1.AccessServiceGrpc;
import io.baton.proto.v1.GetAudienceRequest;
import io.baton.proto.v1.GetAudienceResponse;
import io.baton.tls.Credentials;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an agent's {@link PortAccessPolicy} current. The last one counts while no coordinator
 * answers: that is when members need each other. A coordinator that denies this agent is not away,
 * and will not say what has changed: then nobody is served. Thread-safe.
 */
public final class PortAccessWatch implements AutoCloseable {
  private static final long ASK_SECONDS = 2;
  private static final long PATIENCE_SECONDS = 5;

  /** Fewer in a row come with each change of the leader. */
  private static final int FAILURES_TO_TELL = 3;

  private final SharedRuntime runtime;
  private final Supplier<Optional<String>> leader;
  private final AtomicBoolean asking = new AtomicBoolean();
  private volatile PortAccessPolicy audience = PortAccessPolicy.NOBODY;
  private volatile Consumer<PortAccessPolicy> changed = any -> {};
  private final AtomicInteger denials = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private volatile @Nullable Future<?> timer;

  /** Asks nothing yet; {@code leader} says where the agent's session is served, if it is. */
  public PortAccessWatch(SharedRuntime runtime, Supplier<Optional<String>> leader) {
    this.runtime = runtime;
    this.leader = leader;
  }

  PortAccessPolicy audience() {
    return audience;
  }

  /** While it still speaks plaintext, too: its ports are guarded from the moment that this ends. */
  void start(Consumer<PortAccessPolicy> listener) {
    changed = listener;
    if (!runtime.channels().credentials().equals(Credentials.NONE)) {
      timer =
          runtime
              .io()
              .scheduleWithFixedDelay(this::ask, ASK_SECONDS, ASK_SECONDS, TimeUnit.SECONDS);
    }
  }

  /** Whether it was started, and has no answer that counts. */
  public boolean awaitsFirstAnswer() {
    return timer != null && audience.equals(PortAccessPolicy.NOBODY);
  }

  /** Neither blocks nor throws, which would end the timer. */
  public void ask() {
    if (!asking.compareAndSet(false, true)) {
      return;
    }
    try {
      leader.get().ifPresentOrElse(this::askAt, () -> asking.set(false));
    } catch (RuntimeException | Error e) {
      asking.set(false);
      runtime.log().warn("could not ask whom to serve", e);
    }
  }

  /** A call to a coordinator, or the session's stream, has ended so. */
  public void forgetIfDenied(Status status) {
    Status.Code code = status.getCode();
    if ((code == Status.Code.PERMISSION_DENIED || code == Status.Code.UNAUTHENTICATED)
        && forget()) {
      runtime
          .log()
          .warn(
              "serves nobody at its ports while it is denied: " + StatusText.ofCoordinator(status));
    }
  }

  /** Whether there was something to forget. */
  private synchronized boolean forget() {
    boolean knew = !audience.equals(PortAccessPolicy.NOBODY);
    audience = PortAccessPolicy.NOBODY;
    denials.incrementAndGet(); // last: who reads the new count reads NOBODY
    return knew;
  }

  /** Not what was asked before a denial: it may say only "as you know", which reads as "all". */
  private synchronized boolean take(GetAudienceResponse said, int denialsBefore) {
    if (denials.get() != denialsBefore || said.getVersion().equals(audience.version())) {
      return false;
    }
    audience = new PortAccessPolicy(said.getVersion(), said.getEnforced(), said.getAccountsList());
    return true;
  }

  private void askAt(String address) {
    int denialsBefore = denials.get();
    AccessServiceGrpc.newStub(runtime.channels().to(address))
        .withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS)
        .getAudience(
            GetAudienceRequest.newBuilder().setVersion(audience.version()).build(),
            new StreamObserver<>() {
              @Override
              public void onNext(GetAudienceResponse said) {
                if (take(said, denialsBefore)) {
                  changed.accept(audience);
                }
              }

              @Override
              public void onError(Throwable failure) {
                forgetIfDenied(Status.fromThrowable(failure));
                asking.set(false);
                if (failures.incrementAndGet() == FAILURES_TO_TELL) {
                  runtime
                      .log()
                      .warn(
                          "is not told whom to serve at its ports: "
                              + StatusText.ofCoordinator(Status.fromThrowable(failure)));
                }
              }

              @Override
              public void onCompleted() {
                failures.set(0);
                asking.set(false);
              }
            });
  }

  @Override
  public void close() {
    Future<?> running = timer;
    if (running != null) {
      running.cancel(false);
    }
  }
}
