package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Computes the environment variables and the downward API fields of a pod. */
record PodEnvironment(ClusterView view, Pod pod, String podIp, String hostIp) {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");
  private static final Pattern MAP_FIELD =
      Pattern.compile("metadata\\.(labels|annotations)\\['(.*)']");

  /** Replaces $(NAME) by the variable's value if it has one, and $$ by $. */
  static String expand(String text, Map<String, String> variables) {
    return REFERENCE
        .matcher(text)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    match.group(1) == null
                        ? "$"
                        : variables.getOrDefault(match.group(1), match.group())));
  }

  String hostname() {
    return requireNonNullElse(pod.getSpec().getHostname(), pod.getMetadata().getName());
  }

  Map<String, String> variables(Container container) {
    Map<String, String> variables = new LinkedHashMap<>();
    view.services().list().stream()
        .filter(this::isLinked)
        .forEach(service -> link(service, variables));
    for (EnvFromSource source : container.getEnvFrom()) {
      var secret = source.getSecretRef();
      var map = source.getConfigMapRef();
      String prefix = requireNonNullElse(source.getPrefix(), "");
      Map<String, byte[]> entries =
          secret != null
              ? view.secret(pod, secret.getName(), secret.getOptional())
              : view.configMap(pod, map.getName(), map.getOptional());
      entries.forEach((key, value) -> variables.put(prefix + key, new String(value, UTF_8)));
    }
    for (EnvVar variable : container.getEnv()) {
      if (variable.getValueFrom() == null) {
        variables.put(
            variable.getName(), expand(requireNonNullElse(variable.getValue(), ""), variables));
      } else {
        value(variable.getValueFrom()).ifPresent(value -> variables.put(variable.getName(), value));
      }
    }
    return variables;
  }

  String field(@Nullable ObjectFieldSelector selector) {
    if (selector == null) {
      throw StartException.unsupported("resourceFieldRef");
    }
    ObjectMeta metadata = pod.getMetadata();
    Matcher entry = MAP_FIELD.matcher(selector.getFieldPath());
    if (entry.matches()) {
      return (entry.group(1).equals("labels") ? metadata.getLabels() : metadata.getAnnotations())
          .getOrDefault(entry.group(2), "");
    }
    return switch (selector.getFieldPath()) {
      case "metadata.name" -> metadata.getName();
      case "metadata.namespace" -> metadata.getNamespace();
      case "metadata.uid" -> metadata.getUid();
      case "spec.nodeName" -> pod.getSpec().getNodeName();
      case "spec.serviceAccountName" -> pod.getSpec().getServiceAccountName();
      case "status.podIP", "status.podIPs" -> podIp;
      case "status.hostIP", "status.hostIPs" -> hostIp;
      default -> throw StartException.unsupported("the field " + selector.getFieldPath());
    };
  }

  private Optional<String> value(EnvVarSource source) {
    var secret = source.getSecretKeyRef();
    if (secret != null) {
      return entry(
          view.secret(pod, secret.getName(), secret.getOptional()),
          secret.getKey(),
          secret.getOptional());
    }
    var map = source.getConfigMapKeyRef();
    if (map != null) {
      return entry(
          view.configMap(pod, map.getName(), map.getOptional()), map.getKey(), map.getOptional());
    }
    return Optional.of(field(source.getFieldRef()));
  }

  private static Optional<String> entry(
      Map<String, byte[]> entries, String key, @Nullable Boolean optional) {
    if (!entries.containsKey(key)) {
      ClusterView.requireOptional("key " + key, optional);
    }
    return Optional.ofNullable(entries.get(key)).map(value -> new String(value, UTF_8));
  }

  private boolean isLinked(Service service) {
    String namespace = service.getMetadata().getNamespace();
    boolean apiServer =
        namespace.equals("default") && service.getMetadata().getName().equals("kubernetes");
    boolean local = namespace.equals(pod.getMetadata().getNamespace());
    return ClusterView.hasClusterIp(service)
        && (apiServer || (local && pod.getSpec().getEnableServiceLinks()));
  }

  private static void link(Service service, Map<String, String> variables) {
    String name = variableName(service.getMetadata().getName());
    String ip = service.getSpec().getClusterIP();
    variables.put(name + "_SERVICE_HOST", ip);
    for (ServicePort port : service.getSpec().getPorts()) {
      String number = port.getPort().toString();
      String protocol = port.getProtocol().toLowerCase(Locale.ROOT);
      String url = protocol + "://" + ip + ":" + number;
      variables.putIfAbsent(name + "_SERVICE_PORT", number);
      variables.putIfAbsent(name + "_PORT", url);
      if (port.getName() != null) {
        variables.put(name + "_SERVICE_PORT_" + variableName(port.getName()), number);
      }
      String prefix = name + "_PORT_" + number + "_" + port.getProtocol();
      variables.put(prefix, url);
      variables.put(prefix + "_PROTO", protocol);
      variables.put(prefix + "_PORT", number);
      variables.put(prefix + "_ADDR", ip);
    }
  }

  private static String variableName(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
