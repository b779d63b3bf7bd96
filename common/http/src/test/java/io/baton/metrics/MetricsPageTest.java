package io.baton.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.http.RouteRequest;
import io.baton.http.RouteResponse;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MetricsPageTest {
  private final AtomicInteger descriptions = new AtomicInteger();
  private final AtomicInteger readings = new AtomicInteger();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private volatile Runnable onRefresh = () -> {};
  private final MetricsPage page =
      new MetricsPage(
          new MetricsPage.Source() {
            @Override
            public void register(MeterGroup meters) {
              descriptions.incrementAndGet();
              meters.counter("baton_readings_total", "Readings.", readings::get);
            }

            @Override
            public void refresh() {
              readings.incrementAndGet();
              onRefresh.run();
            }
          },
          failures::add);

  @AfterEach
  void close() {
    page.close();
  }

  private CompletableFuture<RouteResponse> send(String method, String path, String accept) {
    RouteRequest request =
        new RouteRequest(
            method,
            URI.create(path),
            Map.of("accept", accept),
            "",
            "",
            false,
            Optional.empty(),
            Optional.empty());
    return page.handle(request).toCompletableFuture();
  }

  private CompletableFuture<RouteResponse> get() {
    return send("GET", "/metrics", "*/*");
  }

  @Test
  void servesOpenMetricsOnlyOnRequest() {
    RouteResponse open =
        send("GET", "/metrics", "application/openmetrics-text,text/plain;q=0.5").join();
    RouteResponse plain = send("GET", "/metrics", "text/plain").join();

    assertThat(open.headers().get("content-type")).startsWith("application/openmetrics-text");
    assertThat(open.text())
        .contains("# TYPE baton_build info\n", "baton_readings_total 1.0\n", "jvm_memory_used")
        .endsWith("# EOF\n");
    assertThat(plain.headers().get("content-type")).startsWith("text/plain; version=0.0.4");
    assertThat(plain.text()).contains("baton_readings_total 2.0\n").doesNotContain("# EOF");
    assertThat(descriptions).hasValue(1);
    for (String accept : List.of("", "*/*", "text/html")) {
      assertThat(send("GET", "/metrics", accept).join().text()).doesNotContain("# EOF");
    }
  }

  @Test
  void aRejectedRequestDoesNotLoadTheMetrics() {
    assertThat(send("POST", "/metrics", "").join().status()).isEqualTo(405);
    assertThat(send("GET", "/metrics/more", "").join().status()).isEqualTo(404);
    page.close();
    assertThat(get().join().status()).isEqualTo(503);
    assertThat(descriptions).hasValue(0);
  }

  @Test
  void requestsThatArriveDuringAScrapeShareTheNextScrape() {
    CompletableFuture<String> started = new CompletableFuture<>();
    CompletableFuture<String> proceed = new CompletableFuture<>();
    onRefresh =
        () -> {
          started.complete("");
          proceed.join();
        };
    CompletableFuture<RouteResponse> first = get();
    started.join();

    List<CompletableFuture<RouteResponse>> flood = Stream.generate(this::get).limit(100).toList();
    proceed.complete("");

    assertThat(first.join().text()).contains("baton_readings_total 1.0\n");
    assertThat(flood).allMatch(reply -> reply.join().text().contains("baton_readings_total 2.0\n"));
  }

  @Test
  void reportsAFailureAndServesTheNextRequest() {
    onRefresh =
        () -> {
          throw new IllegalStateException("test failure");
        };
    assertThat(get().join().status()).isEqualTo(500);
    assertThat(failures).extracting(Throwable::getMessage).containsExactly("test failure");

    onRefresh = () -> {};
    assertThat(get().join().status()).isEqualTo(200);
  }
}
