package io.baton.coordinator.rpc.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.security.ClientLimits;
import io.baton.proto.v1.ErrorDetail;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClientQuotasTest {
  private final AtomicLong nanos = new AtomicLong();
  private final ClientQuotas quotas =
      new ClientQuotas(new ClientLimits(1, 9, 1, 1, 1, 1), nanos::get);

  @Test
  void theRateIsCountedForEachClientAndSecond() {
    assertThat(List.of(quotas.begin("a", 9), quotas.begin("b", 9))).allMatch(Optional::isEmpty);
    assertThat(quotas.begin("a", 9).map(ErrorDetail::getField)).contains("limits.rate");
    nanos.set(1_000_000_000);
    assertThat(quotas.begin("a", 9)).isEmpty();
  }

  @Test
  void onlyAFewConnectionsWaitBeyondTheLimitAndOneMovesUp() {
    ClientQuotas.Place first = quotas.connect("a").orElseThrow();
    List<ClientQuotas.Place> waiting =
        Stream.generate(() -> quotas.connect("a").orElseThrow())
            .limit(ClientQuotas.SURPLUS)
            .toList();
    assertThat(waiting).noneMatch(ClientQuotas.Place::isServed);
    assertThat(quotas.connect("a")).isEmpty();
    assertThat(quotas.connect("b").orElseThrow().isServed()).isTrue();

    waiting.get(0).leave();
    first.leave();
    assertThat(waiting).filteredOn(ClientQuotas.Place::isServed).containsExactly(waiting.get(1));
  }
}
