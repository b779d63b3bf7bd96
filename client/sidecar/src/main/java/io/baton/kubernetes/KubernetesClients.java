package io.baton.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Creates clients that give up a connection to an API server that has fallen silent. */
final class KubernetesClients {
  private KubernetesClients() {}

  /** Adjusts the configuration, and returns a client that cannot be used for watches. */
  static KubernetesClient create(Config config) {
    // The client's own retries would hide a failure, and keep sending an outdated view.
    config.setRequestRetryBackoffLimit(1);
    // With HTTP/2, the JDK sends no pings, and keeps using a connection after a timeout.
    config.setHttp2Disable(true);
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientBuilderConsumer(http ->
            http.addOrReplaceInterceptor(
                "body-timeout", new BodyTimeout(config.getRequestTimeout())))
        .build();
  }

  /** Gives a response's body the request timeout, which the JDK applies only to the headers. */
  private record BodyTimeout(int millis) implements Interceptor {
    @Override
    public void after(
        HttpRequest request,
        HttpResponse<?> response,
        AsyncBody.Consumer<List<ByteBuffer>> consumer) {
      if (millis > 0 && response.body() instanceof AsyncBody body) {
        var _ =
            body.done()
                .orTimeout(millis, TimeUnit.MILLISECONDS)
                .whenComplete((complete, failure) -> {
                  if (failure != null) {
                    body.cancel();
                  }
                });
      }
    }
  }
}
