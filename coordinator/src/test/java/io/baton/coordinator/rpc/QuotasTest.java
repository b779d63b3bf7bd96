package io.baton.coordinator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.security.ClientLimits;
import io.baton.proto.v1.ErrorDetail;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class QuotasTest {
  private final AtomicLong nanos = new AtomicLong();
  private final Quotas quotas = new Quotas(new ClientLimits(1, 9, 1, 1, 1, 1), nanos::get);

  @Test
  void theRateIsCountedForEachClientAndSecond() {
    assertThat(List.of(quotas.begin("a", 9), quotas.begin("b", 9))).allMatch(Optional::isEmpty);
    assertThat(quotas.begin("a", 9).map(ErrorDetail::getField)).contains("limits.rate");
    nanos.set(1_000_000_000);
    assertThat(quotas.begin("a", 9)).isEmpty();
  }

  @Test
  void onlyAFewConnectionsWaitBeyondTheLimitAndOneMovesUp() {
    Quotas.Place first = quotas.connect("a").orElseThrow();
    List<Quotas.Place> waiting =
        Stream.generate(() -> quotas.connect("a").orElseThrow()).limit(Quotas.SURPLUS).toList();
    assertThat(waiting).noneMatch(Quotas.Place::isServed);
    assertThat(quotas.connect("a")).isEmpty();
    assertThat(quotas.connect("b").orElseThrow().isServed()).isTrue();

    waiting.get(0).leave();
    first.leave();
    assertThat(waiting).filteredOn(Quotas.Place::isServed).containsExactly(waiting.get(1));
  }
}
