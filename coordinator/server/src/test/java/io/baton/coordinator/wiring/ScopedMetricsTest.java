package io.baton.coordinator.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.rpc.auth.GroupScope;
import io.baton.http.Route;
import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ScopedMetricsTest {
  private static final String PAGE =
      """
      # TYPE baton_members gauge
      baton_members{group="mail",member="web"} 1
      baton_members{cause="x",group="web"} 2
      baton_sessions 3
      # EOF
      """;

  @Test
  void aLimitedAccountGetsOnlyTheSeriesOfItsGroups() {
    assertThat(scrape(GroupScope.ALL)).isEqualTo(PAGE);
    assertThat(scrape(new GroupScope(true, List.of("web"))))
        .isEqualTo(PAGE.replaceAll(".* [13]\n", ""));
  }

  private static String scrape(GroupScope scope) {
    Route page =
        request ->
            CompletableFuture.completedFuture(
                RouteResponse.of(200, "text/plain", PAGE.getBytes(StandardCharsets.UTF_8)));
    RouteRequest request =
        new RouteRequest(
            "GET",
            URI.create("/metrics"),
            Map.of(),
            "",
            "",
            true,
            Optional.of("team"),
            Optional.empty());
    return new ScopedMetrics(page, name -> scope)
        .handle(request)
        .toCompletableFuture()
        .join()
        .text();
  }
}
