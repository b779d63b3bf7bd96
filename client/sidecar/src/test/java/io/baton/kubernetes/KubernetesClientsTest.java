package io.baton.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.baton.testing.SilencingProxy;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.nio.file.Files;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the router's client against a real API server, which offers TLS and HTTP/2. */
final class KubernetesClientsTest extends NamespaceFixture {
  @Override
  String guideSection() {
    return "Routing by EndpointSlice";
  }

  @ParameterizedTest(name = "after {0} bytes of a response")
  @ValueSource(longs = {0, 100_000})
  @Timeout(60)
  void aSilentConnectionCostsOneRequestAtMost(long bytes) throws Exception {
    create(
        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: large}\ndata: {text: %s}"
            .formatted("x".repeat(200_000)));
    Config config = Config.fromKubeconfig(Files.readString(server.kubeconfig()));
    try (SilencingProxy path = new SilencingProxy(URI.create(config.getMasterUrl()).getPort())) {
      config.setMasterUrl("https://" + path.address() + "/");
      config.setRequestTimeout(5_000);
      try (KubernetesClient router = KubernetesClients.create(config)) {
        var large = router.configMaps().inNamespace(namespace).withName("large");
        assertThat(large.get()).isNotNull();

        path.silenceAfter(bytes);
        var _ = catchThrowable(large::get);

        assertThat(large.get()).isNotNull();
        assertThat(path.accepted()).isGreaterThan(1);
      }
    }
  }
}
