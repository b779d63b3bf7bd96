package io.baton.jepsen.kubernetes.node;

import static java.util.Objects.requireNonNullElse;

import io.baton.jepsen.machine.TemporaryDirectories;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs one pod from its first init container to its deletion, and publishes its status. */
final class PodWorker {
  private static final long STEP_MILLIS = 200;
  private static final long MIN_GRACE_SECONDS = 2;
  private static final long VOLUME_REFRESH_SECONDS = 5;

  private final PodSandbox sandbox;
  private final ClusterView view;
  private final List<ContainerWorker> initContainers = new ArrayList<>();
  private final List<ContainerWorker> containers = new ArrayList<>();
  private final String startTime = PodSandbox.now();
  private int initialized;
  private Instant stopDeadline = Instant.MAX;
  private Instant nextRefresh = Instant.MIN;
  private PodStatus published = new PodStatus();
  private boolean deleted;

  PodWorker(PodSandbox sandbox) {
    this.sandbox = sandbox;
    this.view = sandbox.environment().view();
    PodSpec spec = sandbox.pod().getSpec();
    String initPolicy = spec.getRestartPolicy().equals("Never") ? "Never" : "OnFailure";
    for (Container container : spec.getInitContainers()) {
      initContainers.add(
          new ContainerWorker(
              sandbox, container, requireNonNullElse(container.getRestartPolicy(), initPolicy)));
    }
    for (Container container : spec.getContainers()) {
      containers.add(new ContainerWorker(sandbox, container, spec.getRestartPolicy()));
    }
  }

  String ip() {
    return sandbox.environment().podIp();
  }

  ContainerWorker container(String name) throws IOException {
    return Stream.concat(initContainers.stream(), containers.stream())
        .filter(container -> container.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IOException("container " + name + " not found"));
  }

  /** Returns when the pod has been deleted, and its containers have stopped. */
  void run() throws IOException, InterruptedException {
    sandbox.prepare();
    while (!deleted) {
      Background.attempt("pod " + sandbox.pod().getMetadata().getName(), this::step);
      Thread.sleep(STEP_MILLIS);
    }
    TemporaryDirectories.delete(sandbox.directory());
  }

  private void step() throws IOException {
    Pod pod = view.pods().get(sandbox.pod());
    if (pod == null || !pod.getMetadata().getUid().equals(sandbox.pod().getMetadata().getUid())) {
      deleted = stop(0);
      return;
    }
    Long deletionGrace = pod.getMetadata().getDeletionGracePeriodSeconds();
    boolean stopped = false;
    if (deletionGrace != null || hasEnded()) {
      stopped =
          stop(requireNonNullElse(deletionGrace, pod.getSpec().getTerminationGracePeriodSeconds()));
    } else {
      keepRunning();
    }
    try {
      publish(pod, status(stopped));
      if (stopped && deletionGrace != null) {
        confirmDeletion(pod.getMetadata());
      }
    } catch (KubernetesClientException e) {
      // If the pod has changed or is gone, the next step sees that.
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
          && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Deletes the pod at once, unless a new pod has taken its name. */
  private void confirmDeletion(ObjectMeta pod) {
    DeleteOptions options =
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(0L)
            .withNewPreconditions(null, pod.getUid())
            .build();
    view.client()
        .raw(
            "/api/v1/namespaces/" + pod.getNamespace() + "/pods/" + pod.getName(),
            "DELETE",
            options);
  }

  private void keepRunning() throws IOException {
    initContainers.stream().limit(initialized + 1L).forEach(ContainerWorker::keepRunning);
    if (initialized < initContainers.size()) {
      ContainerWorker current = initContainers.get(initialized);
      if (current.isSidecar() ? current.status().getStarted() : current.hasSucceeded()) {
        initialized++;
      }
      return;
    }
    containers.forEach(ContainerWorker::keepRunning);
    if (containers.stream().allMatch(ContainerWorker::hasEverRun)
        && Instant.now().isAfter(nextRefresh)) {
      nextRefresh = Instant.now().plusSeconds(VOLUME_REFRESH_SECONDS);
      sandbox.volumes().refresh();
    }
  }

  private boolean hasEnded() {
    return containers.stream().allMatch(ContainerWorker::hasEnded)
        || initContainers.stream().anyMatch(init -> init.hasEnded() && !init.hasSucceeded());
  }

  /** Stops the main containers together, and then the sidecars in reverse order. */
  private boolean stop(long graceSeconds) {
    Instant deadline = Instant.now().plusSeconds(Math.max(graceSeconds, MIN_GRACE_SECONDS));
    stopDeadline = deadline.isBefore(stopDeadline) ? deadline : stopDeadline;
    boolean stopped = true;
    for (ContainerWorker container : containers) {
      stopped &= container.stop(stopDeadline);
    }
    for (int i = initContainers.size() - 1; stopped && i >= 0; i--) {
      stopped = initContainers.get(i).stop(stopDeadline);
    }
    return stopped;
  }

  private PodStatus status(boolean stopped) {
    boolean ready =
        Stream.concat(
                initContainers.stream().filter(ContainerWorker::isSidecar), containers.stream())
            .allMatch(container -> container.status().getReady());
    return new PodStatusBuilder()
        .withPhase(phase(stopped))
        .withStartTime(startTime)
        .withPodIP(ip())
        .withHostIP(sandbox.environment().hostIp())
        .withConditions(
            condition("Initialized", initialized == initContainers.size()),
            condition("ContainersReady", ready),
            condition("Ready", ready))
        .withInitContainerStatuses(initContainers.stream().map(ContainerWorker::status).toList())
        .withContainerStatuses(containers.stream().map(ContainerWorker::status).toList())
        .build();
  }

  private String phase(boolean stopped) {
    if (stopped) {
      return containers.stream().allMatch(ContainerWorker::hasSucceeded) ? "Succeeded" : "Failed";
    }
    return containers.stream().allMatch(ContainerWorker::hasEverRun) ? "Running" : "Pending";
  }

  /** Keeps the time of the last transition, from which controllers count minReadySeconds. */
  private PodCondition condition(String type, boolean value) {
    String status = value ? "True" : "False";
    return published.getConditions().stream()
        .filter(old -> old.getType().equals(type) && old.getStatus().equals(status))
        .findFirst()
        .orElseGet(
            () ->
                new PodConditionBuilder()
                    .withType(type)
                    .withStatus(status)
                    .withLastTransitionTime(PodSandbox.now())
                    .build());
  }

  private void publish(Pod pod, PodStatus status) {
    if (status.equals(published)) {
      return;
    }
    List<String> own = status.getConditions().stream().map(PodCondition::getType).toList();
    List<PodCondition> others =
        pod.getStatus().getConditions().stream()
            .filter(condition -> !own.contains(condition.getType()))
            .toList();
    PodStatus merged =
        status
            .edit()
            .addAllToConditions(others)
            .withQosClass(pod.getStatus().getQosClass())
            .build();
    view.client().resource(pod.edit().withStatus(merged).build()).updateStatus();
    published = status;
  }
}
