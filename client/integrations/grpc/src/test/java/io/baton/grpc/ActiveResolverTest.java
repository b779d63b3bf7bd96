package io.baton.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.ActiveMember;
import io.baton.agent.watch.GroupListener;
import io.baton.agent.watch.GroupSnapshot;
import io.baton.agent.watch.GroupWatch;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.NameResolver.ResolutionResult;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActiveResolverTest {
  private final List<StatusOr<List<EquivalentAddressGroup>>> results = new ArrayList<>();
  private final AtomicReference<@Nullable GroupListener> group = new AtomicReference<>();
  private final AtomicBoolean closed = new AtomicBoolean();

  private void start(int slot) {
    NameResolver resolver =
        new ActiveResolver(
            "orders",
            slot,
            listener -> {
              group.set(listener);
              return new StubWatch();
            },
            new SynchronizationContext((thread, e) -> {}));
    resolver.start(
        new NameResolver.Listener2() {
          @Override
          public void onResult(ResolutionResult result) {
            results.add(result.getAddressesOrError());
          }

          @Override
          public Status onResult2(ResolutionResult result) {
            onResult(result);
            return Status.OK;
          }

          @Override
          public void onError(Status error) {}
        });
    closed.set(false);
  }

  private void publishActives(ActiveMember... actives) {
    TreeMap<Integer, ActiveMember> bySlot = new TreeMap<>();
    for (ActiveMember active : actives) {
      bySlot.put(active.slot(), active);
    }
    Objects.requireNonNull(group.get())
        .changed(new GroupSnapshot("orders", 7, true, 4, bySlot, new TreeMap<>()));
  }

  private static ActiveMember active(int slot, String address, boolean started) {
    return new ActiveMember(slot, 7, "m", address, Map.of(), started);
  }

  private StatusOr<List<EquivalentAddressGroup>> lastResult() {
    return results.get(results.size() - 1);
  }

  @Test
  void resolvesToTheSlotOwnerOnceItHasStarted() {
    start(3);
    publishActives(active(0, "10.0.0.1:80", true), active(3, "10.0.0.2:80", false));
    assertThat(lastResult().getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);

    publishActives(active(0, "10.0.0.1:80", true), active(3, "[fd00::2]:80", true));
    assertThat(lastResult().getValue().get(0).getAddresses())
        .containsExactly(new InetSocketAddress("fd00::2", 80));
  }

  @Test
  @Timeout(30)
  void aReleaseRejectsOnlyNewCallsAndAnAbortedHandoverResumesThem() throws Exception {
    HealthStatusManager health = new HealthStatusManager();
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(health.getHealthService())
            .build()
            .start();
    ActiveMember holder = active(0, "127.0.0.1:" + server.getPort(), true);
    NameResolverProvider provider = new TestProvider();
    NameResolverRegistry.getDefaultRegistry().register(provider);
    ManagedChannel channel =
        NettyChannelBuilder.forTarget("release-test:///orders").usePlaintext().build();
    try {
      HealthGrpc.HealthBlockingStub stub = HealthGrpc.newBlockingStub(channel);
      HealthCheckRequest request = HealthCheckRequest.getDefaultInstance();
      assertThat(channel.getState(true)).isNotNull();
      publishActives(holder);
      Iterator<HealthCheckResponse> running = stub.watch(request);
      assertThat(running.next().getStatus()).isEqualTo(ServingStatus.SERVING);

      publishActives();
      CountDownLatch routedAway = new CountDownLatch(1);
      channel.notifyWhenStateChanged(ConnectivityState.READY, routedAway::countDown);
      routedAway.await();
      assertThatThrownBy(() -> stub.check(request))
          .hasMessageContaining("no member is active in group orders");
      health.setStatus("", ServingStatus.NOT_SERVING);
      assertThat(running.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);

      publishActives(holder);
      assertThat(stub.withWaitForReady().check(request).getStatus())
          .isEqualTo(ServingStatus.NOT_SERVING);
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
      NameResolverRegistry.getDefaultRegistry().deregister(provider);
    }
  }

  @Test
  void reportsAnActiveMemberWithoutAnAddress() {
    start(0);
    publishActives(active(0, "", true));
    assertThat(lastResult().getStatus().getDescription())
        .contains("active member m ")
        .contains("does not advertise an address");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "baton:///",
        "baton:///orders/",
        "baton:///orders/x",
        "baton:///orders/-1",
        "baton:///orders/99999999999"
      })
  void registersTheProviderAndRejectsAnInvalidTarget(String target) {
    assertThat(NameResolverRegistry.getDefaultRegistry().getProviderForScheme("baton"))
        .isInstanceOf(BatonNameResolverProvider.class);
    assertThatThrownBy(
            () ->
                new BatonNameResolverProvider()
                    .newNameResolver(
                        URI.create(target),
                        NameResolver.Args.newBuilder()
                            .setDefaultPort(80)
                            .setProxyDetector(address -> null)
                            .setSynchronizationContext(
                                new SynchronizationContext((thread, e) -> {}))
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
          0,
          listener -> {
            group.set(listener);
            return new StubWatch();
          },
          args.getSynchronizationContext());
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

  private final class StubWatch implements GroupWatch {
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
    public void close() {
      closed.set(true);
    }
  }
}
