package io.baton.metrics;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The Prometheus registry behind a {@link MetricsPage}, including the JVM and process metrics that
 * every process exposes. Owned by the metrics thread.
 */
final class PrometheusExposition implements AutoCloseable {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics gcMetrics = new JvmGcMetrics();
  private final MeterGroup meters = new MeterGroup(registry);

  PrometheusExposition() {
    // Counting threads by state pauses all threads, once per state.
    registry.config().meterFilter(MeterFilter.denyNameStartsWith("jvm.threads.states"));
    gcMetrics.bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    meters
        .child("version", version(), "java", Runtime.version().toString())
        .gauge(
            "baton_build_info",
            "Baton and Java versions, as labels. The value is always 1.",
            () -> 1);
  }

  MeterGroup meters() {
    return meters;
  }

  /** Reads all meters and returns them in the given format. */
  byte[] scrape(String contentType) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      registry.scrape(text, contentType);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toByteArray();
  }

  private static String version() {
    Properties file = new Properties();
    try (InputStream bytes = PrometheusExposition.class.getResourceAsStream("version.properties")) {
      if (bytes != null) {
        file.load(bytes);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return file.getProperty("version", "unknown");
  }

  @Override
  public void close() {
    gcMetrics.close();
    registry.close();
  }
}
