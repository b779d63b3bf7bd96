package io.baton.connection.internal;

import io.baton.tls.HostPort;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Resolves one host name for all connections to it. Unlike gRPC's resolver, it keeps the last
 * addresses while DNS is down or slow, and starts each connection at the next address, because the
 * server at the previous one may hang. Thread-safe.
 */
final class HostResolver extends NameResolver.Factory {
  /** How long a connection waits for a lookup if earlier addresses are known. */
  private static final long LOOKUP_WAIT_MILLIS = 200;

  /** gRPC's channels log every failed lookup here. The field keeps the logger's filter alive. */
  private static final Logger CHANNEL_LOG =
      Logger.getLogger(Status.class.getPackageName() + ".internal.ManagedChannelImpl");

  static {
    Filter earlier = CHANNEL_LOG.getFilter();
    CHANNEL_LOG.setFilter(
        record -> !isRepetition(record) && (earlier == null || earlier.isLoggable(record)));
  }

  private final HostPort endpoint;
  private final AtomicBoolean failureReported = new AtomicBoolean();
  private final DnsCache cache;
  private int turn;

  HostResolver(HostPort endpoint) {
    this.endpoint = endpoint;
    cache =
        new DnsCache(
            () -> List.of(InetAddress.getAllByName(endpoint.host())),
            Duration.ZERO,
            System::nanoTime);
  }

  @Override
  public String getDefaultScheme() {
    return "baton-host";
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return new Resolver(args);
  }

  private boolean hasAddresses() {
    return !cache.addresses().isEmpty();
  }

  /** Rotates only the preferred IP version, because the other one often has no route. */
  private synchronized List<EquivalentAddressGroup> nextOrder() {
    List<InetAddress> addresses = cache.addresses();
    List<EquivalentAddressGroup> preferred = new ArrayList<>();
    List<EquivalentAddressGroup> others = new ArrayList<>();
    for (InetAddress address : addresses) {
      (address.getClass() == addresses.get(0).getClass() ? preferred : others)
          .add(new EquivalentAddressGroup(new InetSocketAddress(address, endpoint.port())));
    }
    Collections.rotate(preferred, turn--);
    preferred.addAll(others);
    return preferred;
  }

  private static boolean isRepetition(LogRecord record) {
    return record.getParameters() != null
        && Arrays.stream(record.getParameters())
            .anyMatch(each ->
                each instanceof Status status
                    && status.getCause() instanceof NotFound failure
                    && failure.repeated);
  }

  /**
   * A failed lookup, which is logged once and without a stack trace. Behind a forwarded port, the
   * name that a coordinator advertises never resolves, although the client works.
   */
  private static final class NotFound extends UnknownHostException {
    private final boolean repeated;

    NotFound(Throwable failure, boolean repeated) {
      super(failure.getMessage());
      this.repeated = repeated;
      setStackTrace(new StackTraceElement[0]);
    }
  }

  /** The resolver of one channel. Its state belongs to the channel's synchronization context. */
  private final class Resolver extends NameResolver {
    private final NameResolver.Args args;
    private NameResolver.@Nullable Listener2 listener;
    private boolean resolving;

    Resolver(NameResolver.Args args) {
      this.args = args;
    }

    @Override
    public String getServiceAuthority() {
      return endpoint.toString();
    }

    @Override
    public void start(NameResolver.Listener2 receiver) {
      listener = receiver;
      refresh();
    }

    @Override
    public void refresh() {
      if (resolving) {
        return;
      }
      resolving = true;
      SynchronizationContext context = args.getSynchronizationContext();
      if (hasAddresses()) {
        var _ =
            context.schedule(
                () -> publish(null),
                LOOKUP_WAIT_MILLIS,
                TimeUnit.MILLISECONDS,
                args.getScheduledExecutorService());
      }
      var _ =
          cache
              .refresh(Objects.requireNonNull(args.getOffloadExecutor()))
              .whenCompleteAsync((none, failure) -> publish(failure), context);
    }

    private void publish(@Nullable Throwable failure) {
      if (listener == null || !resolving) {
        return;
      }
      resolving = false;
      StatusOr<List<EquivalentAddressGroup>> result =
          hasAddresses()
              ? StatusOr.fromValue(nextOrder())
              : StatusOr.fromStatus(
                  Status.UNAVAILABLE
                      .withDescription("Unable to resolve host " + endpoint.host())
                      .withCause(
                          failure instanceof UnknownHostException
                              ? new NotFound(failure, failureReported.getAndSet(true))
                              : failure));
      var _ =
          listener.onResult2(
              NameResolver.ResolutionResult.newBuilder().setAddressesOrError(result).build());
    }

    @Override
    public void shutdown() {
      listener = null;
    }
  }
}
