package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.google.protobuf.ByteString;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prepares a pod's volumes, and keeps its ConfigMaps, Secrets and tokens current. */
final class PodVolumes {
  private record Token(String value, Instant renewal) {}

  private final PodEnvironment environment;
  private final ClusterView view;
  private final Pod pod;
  private final Path directory;
  private final @Nullable Long fsGroup;
  private final Map<String, Path> writable = new HashMap<>();
  private final Map<String, ProjectedDirectory> projected = new HashMap<>();
  private final Map<ServiceAccountTokenProjection, Token> tokens = new HashMap<>();

  PodVolumes(PodEnvironment environment, Path directory) {
    this.environment = environment;
    this.view = environment.view();
    this.pod = environment.pod();
    this.directory = directory;
    this.fsGroup = pod.getSpec().getSecurityContext().getFsGroup();
  }

  void refresh() throws IOException {
    for (Volume volume : pod.getSpec().getVolumes()) {
      String name = volume.getName();
      if (volume.getEmptyDir() == null && volume.getPersistentVolumeClaim() == null) {
        projected
            .computeIfAbsent(name, key -> new ProjectedDirectory(directory.resolve(key), fsGroup))
            .update(entries(volume));
      } else if (!writable.containsKey(name)) {
        writable.put(name, prepareWritable(volume));
      }
    }
  }

  /** Returns the file or directory to mount. */
  Path source(VolumeMount mount, Map<String, String> variables) throws IOException {
    Path volume = writable.getOrDefault(mount.getName(), directory.resolve(mount.getName()));
    String expanded =
        PodEnvironment.expand(requireNonNullElse(mount.getSubPathExpr(), ""), variables);
    Path source = volume.resolve(requireNonNullElse(mount.getSubPath(), expanded));
    if (!Files.exists(source)) {
      Files.setAttribute(
          Files.createDirectories(source), "unix:mode", Files.getAttribute(volume, "unix:mode"));
    }
    return source;
  }

  boolean isReadOnly(VolumeMount mount) {
    return Boolean.TRUE.equals(mount.getReadOnly()) || !writable.containsKey(mount.getName());
  }

  private Path prepareWritable(Volume volume) throws IOException {
    Path path =
        volume.getEmptyDir() != null
            ? Files.setAttribute(
                Files.createDirectories(directory.resolve(volume.getName())), "unix:mode", 0777)
            : view.claim(pod, volume.getPersistentVolumeClaim().getClaimName());
    if (fsGroup != null && !skipsOwnershipChange(path, fsGroup.intValue())) {
      Commands.run("chgrp", "-hR", fsGroup.toString(), path.toString());
      Commands.run("chmod", "-R", "ug+rw", path.toString());
      Commands.run("find", path.toString(), "-type", "d", "-exec", "chmod", "g+xs", "{}", "+");
    }
    return path;
  }

  private boolean skipsOwnershipChange(Path root, int group) throws IOException {
    return "OnRootMismatch".equals(pod.getSpec().getSecurityContext().getFsGroupChangePolicy())
        && Files.getAttribute(root, "unix:gid").equals(group)
        && ((int) Files.getAttribute(root, "unix:mode") & 02770) == 02770;
  }

  private Map<String, ProjectedDirectory.Entry> entries(Volume volume) {
    var secret = volume.getSecret();
    if (secret != null) {
      return select(
          view.secret(pod, secret.getSecretName(), secret.getOptional()),
          secret.getItems(),
          secret.getOptional(),
          secret.getDefaultMode());
    }
    var map = volume.getConfigMap();
    if (map != null) {
      return select(
          view.configMap(pod, map.getName(), map.getOptional()),
          map.getItems(),
          map.getOptional(),
          map.getDefaultMode());
    }
    if (volume.getDownwardAPI() != null) {
      return fields(volume.getDownwardAPI().getItems(), volume.getDownwardAPI().getDefaultMode());
    }
    if (volume.getProjected() == null) {
      throw StartException.unsupported("the type of the volume " + volume.getName());
    }
    Map<String, ProjectedDirectory.Entry> entries = new HashMap<>();
    for (VolumeProjection source : volume.getProjected().getSources()) {
      entries.putAll(entries(source, volume.getProjected().getDefaultMode()));
    }
    return entries;
  }

  private Map<String, ProjectedDirectory.Entry> entries(VolumeProjection source, int mode) {
    var secret = source.getSecret();
    if (secret != null) {
      return select(
          view.secret(pod, secret.getName(), secret.getOptional()),
          secret.getItems(),
          secret.getOptional(),
          mode);
    }
    var map = source.getConfigMap();
    if (map != null) {
      return select(
          view.configMap(pod, map.getName(), map.getOptional()),
          map.getItems(),
          map.getOptional(),
          mode);
    }
    if (source.getDownwardAPI() != null) {
      return fields(source.getDownwardAPI().getItems(), mode);
    }
    var token = source.getServiceAccountToken();
    if (token == null) {
      throw StartException.unsupported("projected certificates");
    }
    return Map.of(token.getPath(), entry(token(token).getBytes(UTF_8), mode));
  }

  private static Map<String, ProjectedDirectory.Entry> select(
      Map<String, byte[]> data, List<KeyToPath> items, @Nullable Boolean optional, int mode) {
    Map<String, ProjectedDirectory.Entry> entries = new HashMap<>();
    if (items.isEmpty()) {
      data.forEach((key, value) -> entries.put(key, entry(value, mode)));
    }
    for (KeyToPath item : items) {
      byte[] value = data.get(item.getKey());
      if (value == null) {
        ClusterView.requireOptional("key " + item.getKey(), optional);
      } else {
        entries.put(item.getPath(), entry(value, requireNonNullElse(item.getMode(), mode)));
      }
    }
    return entries;
  }

  private Map<String, ProjectedDirectory.Entry> fields(
      List<DownwardAPIVolumeFile> items, int mode) {
    Map<String, ProjectedDirectory.Entry> entries = new HashMap<>();
    for (DownwardAPIVolumeFile item : items) {
      byte[] value = environment.field(item.getFieldRef()).getBytes(UTF_8);
      entries.put(item.getPath(), entry(value, requireNonNullElse(item.getMode(), mode)));
    }
    return entries;
  }

  private static ProjectedDirectory.Entry entry(byte[] content, int mode) {
    return new ProjectedDirectory.Entry(ByteString.copyFrom(content), mode);
  }

  /** Returns a token that is bound to the pod, and renews it after 80% of its lifetime. */
  private String token(ServiceAccountTokenProjection source) {
    Token token = tokens.get(source);
    if (token == null || Instant.now().isAfter(token.renewal())) {
      ObjectMeta metadata = pod.getMetadata();
      TokenRequest request =
          new TokenRequestBuilder()
              .withNewSpec()
              .withAudiences(Stream.ofNullable(source.getAudience()).toList())
              .withExpirationSeconds(source.getExpirationSeconds())
              .withNewBoundObjectRef("v1", "Pod", metadata.getName(), metadata.getUid())
              .endSpec()
              .build();
      TokenRequest response =
          view.client()
              .serviceAccounts()
              .inNamespace(metadata.getNamespace())
              .withName(pod.getSpec().getServiceAccountName())
              .tokenRequest(request);
      token =
          new Token(
              response.getStatus().getToken(),
              Instant.now().plusSeconds(source.getExpirationSeconds() * 4 / 5));
      tokens.put(source, token);
    }
    return token.value();
  }
}
