package io.baton.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Area;
import io.baton.testing.Page;
import io.baton.testing.Tier;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.SynchronizationContext;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests real channels to two servers. The first reports SERVING, and the second NOT_SERVING. */
@Timeout(30)
@Tag(Tier.SLOW)
class ActiveResolverTest {
  private static final HealthCheckRequest REQUEST = HealthCheckRequest.getDefaultInstance();

  private final AtomicReference<@Nullable GroupListener> group = new AtomicReference<>();
  private final NameResolverProvider provider = new TestProvider();
  private final HealthStatusManager health = new HealthStatusManager();
  private final List<Server> servers = new ArrayList<>();
  private ActiveMember first;
  private ActiveMember second;
  private ManagedChannel channel;
  private HealthGrpc.HealthBlockingStub stub;

  @BeforeEach
  void start() throws IOException {
    NameResolverRegistry.getDefaultRegistry().register(provider);
    HealthStatusManager other = new HealthStatusManager();
    other.setStatus("", ServingStatus.NOT_SERVING);
    first = serve(7, health);
    second = serve(9, other);
  }

  @AfterEach
  void stop() {
    if (channel != null) {
      channel.shutdownNow();
    }
    servers.forEach(Server::shutdownNow);
    NameResolverRegistry.getDefaultRegistry().deregister(provider);
  }

  private ActiveMember serve(long epoch, HealthStatusManager service) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(service.getHealthService())
            .build()
            .start();
    servers.add(server);
    return new ActiveMember(3, epoch, "m", "localhost:" + server.getPort(), Map.of(), true);
  }

  private static NettyChannelBuilder builder(String policy) {
    return NettyChannelBuilder.forTarget("release-test:///orders")
        .usePlaintext()
        .defaultLoadBalancingPolicy(policy);
  }

  private void use(ManagedChannel built) {
    channel = built;
    stub = HealthGrpc.newBlockingStub(channel);
    assertThat(channel.getState(true)).isNotNull();
  }

  private void publishActives(ActiveMember... actives) {
    publish(bySlot(actives), bySlot());
  }

  private void publish(
      SortedMap<Integer, ActiveMember> actives, SortedMap<Integer, ActiveMember> releasing) {
    Objects.requireNonNull(group.get())
        .changed(new GroupSnapshot("orders", 7, true, 4, actives, new TreeMap<>(), releasing));
  }

  private static SortedMap<Integer, ActiveMember> bySlot(ActiveMember... members) {
    SortedMap<Integer, ActiveMember> bySlot = new TreeMap<>();
    for (ActiveMember member : members) {
      bySlot.put(member.slot(), member);
    }
    return bySlot;
  }

  /** Repeats a call until it is unavailable for the given reason, or until the test times out. */
  private void awaitUnavailable(String reason) {
    while (true) {
      try {
        var _ = stub.check(REQUEST);
      } catch (StatusRuntimeException e) {
        assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        if (e.getMessage().contains(reason)) {
          return;
        }
      }
      assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
  }

  private Iterator<HealthCheckResponse> streamFromFirst() {
    publishActives(first);
    Iterator<HealthCheckResponse> stream = stub.withWaitForReady().watch(REQUEST);
    assertThat(stream.next().getStatus()).isEqualTo(ServingStatus.SERVING);
    return stream;
  }

  @Test
  void resolvesToTheSlotOwnerOnceItHasStarted() {
    use(builder("pick_first").build());
    ActiveMember otherSlot = new ActiveMember(0, 5, "n", second.address(), Map.of(), true);
    publishActives(otherSlot, new ActiveMember(3, 7, "m", first.address(), Map.of(), false));
    awaitUnavailable("no member is active in group orders");

    publishActives(otherSlot, first);
    assertThat(stub.withWaitForReady().check(REQUEST).getStatus()).isEqualTo(ServingStatus.SERVING);
  }

  @ParameterizedTest
  @CsvSource({"pick_first, false", "round_robin, false", "pick_first, true", "round_robin, true"})
  void aReleaseRejectsOnlyNewCallsAndAnAbortedHandoverResumesThem(String policy, boolean cancel) {
    use(cancel ? BatonChannels.cancelCallsOnFailover(builder(policy)) : builder(policy).build());
    Iterator<HealthCheckResponse> running = streamFromFirst();

    publish(bySlot(), bySlot(first));
    awaitUnavailable("no member is active in group orders");

    publishActives(first);
    assertThat(stub.withWaitForReady().check(REQUEST).getStatus()).isEqualTo(ServingStatus.SERVING);
    health.setStatus("", ServingStatus.UNKNOWN);
    assertThat(running.next().getStatus()).isEqualTo(ServingStatus.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pick_first", "round_robin"})
  void aStreamEndsWithItsLeaseAndAWaitingCallReachesTheNextMember(String policy) {
    use(BatonChannels.cancelCallsOnFailover(builder(policy)));
    Iterator<HealthCheckResponse> running = streamFromFirst();

    publishActives();
    assertThatThrownBy(running::next).hasMessageContainingAll("UNAVAILABLE", "no longer active");
    awaitUnavailable("no member is active");

    Iterator<HealthCheckResponse> waiting = stub.withWaitForReady().watch(REQUEST);
    publishActives(second);
    assertThat(waiting.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
  }

  @Test
  void aStreamCanBeReopenedFromItsErrorCallback() throws InterruptedException {
    use(BatonChannels.cancelCallsOnFailover(builder("pick_first")));
    BlockingQueue<ServingStatus> seen = new LinkedBlockingQueue<>();
    HealthGrpc.HealthStub async = HealthGrpc.newStub(channel).withWaitForReady();
    async.watch(
        REQUEST,
        new StreamObserver<>() {
          @Override
          public void onNext(HealthCheckResponse response) {
            seen.add(response.getStatus());
          }

          @Override
          public void onError(Throwable error) {
            if (!channel.isShutdown()) {
              async.watch(REQUEST, this);
            }
          }

          @Override
          public void onCompleted() {}
        });
    publishActives(first);
    assertThat(seen.take()).isEqualTo(ServingStatus.SERVING);
    publishActives(second);
    assertThat(seen.take()).isEqualTo(ServingStatus.NOT_SERVING);
  }

  @Test
  void aLateLookupDoesNotRouteToAFormerActiveMember() throws InterruptedException {
    BlockingQueue<Runnable> lookups = new LinkedBlockingQueue<>();
    use(builder("pick_first").offloadExecutor(lookups::add).build());
    publishActives(first);
    Runnable late = lookups.take();
    publishActives(second);
    lookups.take().run();
    late.run();
    assertThat(stub.withWaitForReady().check(REQUEST).getStatus())
        .isEqualTo(ServingStatus.NOT_SERVING);
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.NETWORK)
  void callsFailIfNoCoordinatorResponds() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String endpoint = "127.0.0.1:" + silent.getLocalPort();
      use(NettyChannelBuilder.forTarget("baton://" + endpoint + "/orders").usePlaintext().build());
      awaitUnavailable("no coordinator has reported the state of group orders: " + endpoint);
    }
  }

  @Test
  void theManualsTargetReachesEachOfItsCoordinators() throws IOException {
    String documented =
        Page.of(Page.ROOT.resolve("docs/guides/routing.md")).code().stream()
            .filter(code -> code.startsWith("baton:") && code.contains("n1:7000,n2:7000"))
            .findFirst()
            .orElseThrow();
    try (ServerSocket n1 = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ServerSocket n2 = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String target =
          documented
              .replace("n1:7000", "127.0.0.1:" + n1.getLocalPort())
              .replace("n2:7000", "127.0.0.1:" + n2.getLocalPort());

      use(NettyChannelBuilder.forTarget(target).usePlaintext().build());

      for (ServerSocket coordinator : List.of(n1, n2)) {
        coordinator.setSoTimeout(25_000);
        coordinator.accept().close();
      }
    }
  }

  @Test
  void reportsAnActiveMemberWithoutAnAddress() {
    use(builder("pick_first").build());
    publishActives(new ActiveMember(3, 7, "m", "", Map.of(), true));
    awaitUnavailable("active member m does not advertise an address");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "baton:///",
        "baton:///orders/",
        "baton:///orders/x",
        "baton:///orders/-1",
        "baton:///orders?endpoints=",
        "baton://n1:7000/orders?endpoints=n2:7000",
        "baton:///orders/99999999999"
      })
  void registersTheProviderAndRejectsAnInvalidTarget(String target) {
    assertThat(NameResolverRegistry.getDefaultRegistry().getProviderForScheme("baton"))
        .isInstanceOf(BatonNameResolverProvider.class);
    assertThatThrownBy(() ->
            new BatonNameResolverProvider()
                .newNameResolver(
                    URI.create(target),
                    NameResolver.Args.newBuilder()
                        .setDefaultPort(80)
                        .setProxyDetector(address -> null)
                        .setSynchronizationContext(new SynchronizationContext((thread, e) -> {}))
                        .setServiceConfigParser(
                            new NameResolver.ServiceConfigParser() {
                              @Override
                              public NameResolver.ConfigOrError parseServiceConfig(
                                  Map<String, ?> config) {
                                return NameResolver.ConfigOrError.fromConfig(config);
                              }
                            })
                        .build()))
        .hasMessageContainingAll(target, "baton:///GROUP");
  }

  /** Provides a real channel with a resolver whose group updates come from this test. */
  private final class TestProvider extends NameResolverProvider {
    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
      return new ActiveResolver(
          "orders",
          3,
          listener -> {
            group.set(listener);
            return new StubWatch();
          },
          args);
    }

    @Override
    public String getDefaultScheme() {
      return "release-test";
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    @Override
    protected int priority() {
      return 0;
    }
  }

  private static final class StubWatch implements GroupWatch {
    @Override
    public GroupSnapshot latest() {
      return GroupSnapshot.unknown("orders");
    }

    @Override
    public Optional<GroupSnapshot> await(Duration timeout) {
      return Optional.empty();
    }

    @Override
    public boolean isConnected() {
      return false;
    }

    @Override
    public Optional<String> problem() {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
