package io.baton.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.proxy.BackendResolver.Resolution;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests name resolution with a fake clock. Opens no connections. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BackendResolverTest {
  private static final Backend BACKEND =
      new Backend(InetSocketAddress.createUnresolved("a", 80), 7);
  private static final InetAddress FIRST = new InetSocketAddress("127.0.0.2", 0).getAddress();
  private static final InetAddress SECOND = new InetSocketAddress("127.0.0.3", 0).getAddress();

  private final AtomicLong nanos = new AtomicLong();
  private volatile CompletableFuture<List<InetAddress>> answer =
      CompletableFuture.completedFuture(List.of(FIRST, SECOND));
  private final BackendResolver resolver =
      new BackendResolver(this::lookUp, () -> new InetSocketAddress(1), nanos::get);

  private InetAddress[] lookUp(String host) throws UnknownHostException {
    List<InetAddress> addresses = answer.join();
    if (addresses.isEmpty()) {
      throw new UnknownHostException(host);
    }
    return addresses.toArray(InetAddress[]::new);
  }

  private static Resolution resolved(BackendResolver resolver, Backend backend) {
    return await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(Duration.ofSeconds(30))
        .until(
            () -> resolver.resolve(backend).join(),
            result -> !result.failure().contains("in time"));
  }

  @Test
  void aHangingLookupBlocksNoCallerAndLeavesThePreviousAddressesInUse() {
    Resolution before = resolved(resolver, BACKEND);
    answer = new CompletableFuture<>();
    nanos.addAndGet(BackendResolver.MAX_AGE_NANOS);

    assertThat(resolver.resolve(BACKEND).join()).isEqualTo(before);
    assertThat(resolver.resolve(BACKEND)).isCompletedWithValue(before);
    answer.complete(List.of());
  }

  @Test
  void aFailedLookupKeepsTheAddressesOnlyWithinAnEpoch() {
    Resolution before = resolved(resolver, BACKEND);
    answer = CompletableFuture.completedFuture(List.of());
    nanos.addAndGet(BackendResolver.MAX_AGE_NANOS);

    assertThat(resolved(resolver, BACKEND)).isEqualTo(before);
    assertThat(resolved(resolver, new Backend(BACKEND.address(), 9)).addresses()).isEmpty();
  }

  @Test
  void theAddressThatLastAcceptedAConnectionComesFirst() {
    assertThat(resolved(resolver, BACKEND).addresses()).containsExactly(FIRST, SECOND);
    resolver.onConnected(BACKEND, SECOND);
    assertThat(resolved(resolver, BACKEND).addresses()).containsExactly(SECOND, FIRST);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1, 80, true",
    "127.0.0.1, 0.0.0.0, 80, true",
    "0.0.0.0, 127.0.0.9, 80, true",
    "::, ::1, 80, true",
    "0.0.0.0, localhost, 80, true",
    "127.0.0.1, 127.0.0.2, 80, false",
    "0.0.0.0, 127.0.0.1, 81, false"
  })
  void excludesTheProxysOwnAddress(String bind, String host, int port, boolean own) {
    BackendResolver real =
        new BackendResolver(
            InetAddress::getAllByName, () -> new InetSocketAddress(bind, 80), nanos::get);
    Backend backend = new Backend(InetSocketAddress.createUnresolved(host, port), 7);
    assertThat(resolved(real, backend).failure().contains("own address")).isEqualTo(own);
  }
}
