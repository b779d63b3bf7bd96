package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Store;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The API objects that the stand-ins need, kept current by watches. */
record ClusterView(
    KubernetesClient client,
    Store<Pod> pods,
    Store<Service> services,
    Store<EndpointSlice> slices,
    Store<ConfigMap> configMaps,
    Store<Secret> secrets,
    Store<PersistentVolumeClaim> claims,
    Store<PersistentVolume> volumes) {

  static ClusterView watch(KubernetesClient client) {
    return new ClusterView(
        client,
        client.pods().inAnyNamespace().inform().getStore(),
        client.services().inAnyNamespace().inform().getStore(),
        client.discovery().v1().endpointSlices().inAnyNamespace().inform().getStore(),
        client.configMaps().inAnyNamespace().inform().getStore(),
        client.secrets().inAnyNamespace().inform().getStore(),
        client.persistentVolumeClaims().inAnyNamespace().inform().getStore(),
        client.persistentVolumes().inform().getStore());
  }

  /** Returns the entries of a ConfigMap in the pod's namespace. */
  Map<String, byte[]> configMap(Pod pod, String name, @Nullable Boolean optional) {
    ConfigMap map = configMaps.getByKey(key(pod, name));
    if (map == null) {
      requireOptional("configmap " + name, optional);
      return Map.of();
    }
    Map<String, byte[]> entries = decode(map.getBinaryData());
    map.getData().forEach((key, value) -> entries.put(key, value.getBytes(UTF_8)));
    return entries;
  }

  /** Returns the entries of a Secret in the pod's namespace. */
  Map<String, byte[]> secret(Pod pod, String name, @Nullable Boolean optional) {
    Secret secret = secrets.getByKey(key(pod, name));
    if (secret == null) {
      requireOptional("secret " + name, optional);
      return Map.of();
    }
    return decode(secret.getData());
  }

  /** Returns the directory of the volume that is bound to a claim in the pod's namespace. */
  Path claim(Pod pod, String name) {
    return Optional.ofNullable(claims.getByKey(key(pod, name)))
        .map(claim -> claim.getSpec().getVolumeName())
        .map(volumes::getByKey)
        .map(volume -> volume.getSpec().getHostPath())
        .map(source -> Path.of(source.getPath()))
        .orElseThrow(() -> StartException.configuration("claim " + name + " is not bound"));
  }

  static void requireOptional(String missing, @Nullable Boolean optional) {
    if (!Boolean.TRUE.equals(optional)) {
      throw StartException.configuration(missing + " not found");
    }
  }

  static boolean hasClusterIp(Service service) {
    return !requireNonNullElse(service.getSpec().getClusterIP(), "None").equals("None");
  }

  private static String key(Pod pod, String name) {
    return pod.getMetadata().getNamespace() + "/" + name;
  }

  private static Map<String, byte[]> decode(Map<String, String> data) {
    Map<String, byte[]> entries = new TreeMap<>();
    data.forEach((key, value) -> entries.put(key, Base64.getDecoder().decode(value)));
    return entries;
  }
}
