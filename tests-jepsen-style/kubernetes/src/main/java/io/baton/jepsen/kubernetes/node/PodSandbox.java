package io.baton.jepsen.kubernetes.node;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * What the containers of a pod share.
 *
 * @param enterNetwork the command prefix that enters the pod's network namespace
 * @param directory the pod's files, which are deleted with the pod
 * @param logs the containers' logs, which outlive the pod
 * @param images the image store
 */
record PodSandbox(
    PodEnvironment environment,
    PodVolumes volumes,
    List<String> enterNetwork,
    Path directory,
    Path logs,
    Path images) {

  Pod pod() {
    return environment.pod();
  }

  /** Creates the default route, and the files for name resolution. */
  void prepare() throws IOException {
    List<String> route = new ArrayList<>(enterNetwork);
    route.addAll(List.of("ip", "route", "replace", "default", "via", environment.hostIp()));
    Commands.run(new ProcessBuilder(route));
    Files.createDirectories(logs);
    Files.createDirectories(directory);
    String namespace = pod().getMetadata().getNamespace();
    String host = environment.hostname();
    String subdomain = pod().getSpec().getSubdomain();
    String names =
        subdomain == null
            ? host
            : "%s.%s.%s.svc.cluster.local %s".formatted(host, subdomain, namespace, host);
    Files.writeString(directory.resolve("hostname"), host + "\n");
    Files.writeString(
        directory.resolve("hosts"),
        "127.0.0.1 localhost\n" + environment.podIp() + " " + names + "\n");
    Files.writeString(
        directory.resolve("resolv.conf"),
        ClusterDns.resolverConfiguration(environment.hostIp(), namespace));
  }

  /** Records a warning that "kubectl describe pod" shows. */
  void warn(String reason, String message) {
    ObjectMeta metadata = pod().getMetadata();
    Event event =
        new EventBuilder()
            .withNewMetadata()
            .withNamespace(metadata.getNamespace())
            .withGenerateName(metadata.getName() + "-")
            .endMetadata()
            .withNewInvolvedObject()
            .withKind("Pod")
            .withNamespace(metadata.getNamespace())
            .withName(metadata.getName())
            .withUid(metadata.getUid())
            .endInvolvedObject()
            .withType("Warning")
            .withReason(reason)
            .withMessage(message)
            .withFirstTimestamp(now())
            .withLastTimestamp(now())
            .build();
    Background.attempt("event", () -> environment.view().client().resource(event).create());
  }

  static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
