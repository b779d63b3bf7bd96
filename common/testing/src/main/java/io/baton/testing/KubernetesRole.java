package io.baton.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rules of an RBAC Role, so that tests run with exactly the permissions that a guide documents.
 *
 * @param rules one YAML mapping per rule, in flow style
 */
public record KubernetesRole(List<String> rules) {
  private static final Pattern VERBS = Pattern.compile("verbs: \\[(.*?)]");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Reads the first block of rules below a heading of a Markdown page. */
  public static KubernetesRole documentedIn(Path page, String heading) throws IOException {
    List<String> rules =
        Files.readAllLines(page).stream()
            .dropWhile(line -> !line.endsWith("# " + heading))
            .dropWhile(line -> !line.equals("rules:"))
            .skip(1)
            .takeWhile(line -> line.startsWith("  - "))
            .map(line -> line.substring("  - ".length()))
            .toList();
    if (rules.isEmpty()) {
      throw new IOException(page + " has no rules below '" + heading + "'");
    }
    return new KubernetesRole(rules);
  }

  /** Returns the verbs of all rules. */
  public List<String> verbs() {
    return VERBS
        .matcher(rules.toString())
        .results()
        .flatMap(match -> Stream.of(match.group(1).split(", ")))
        .toList();
  }

  /** Returns a role that lacks a verb. A placeholder remains, because a rule must have a verb. */
  public KubernetesRole without(String verb) {
    return replacing(verb, "none");
  }

  /** Returns a role that allows one verb in place of another. */
  public KubernetesRole replacing(String verb, String replacement) {
    return new KubernetesRole(
        rules.stream().map(rule -> rule.replaceAll("\\b" + verb + "\\b", replacement)).toList());
  }

  /**
   * Grants the role to a new ServiceAccount, and returns the text of a kubeconfig with its token.
   */
  public String grant(KubernetesApiServer server, String namespace)
      throws IOException, InterruptedException {
    String name = "account-" + UUID.randomUUID();
    // The rule for ConfigMaps only shows when the authorizer has seen the binding.
    String manifest =
        """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: %1$s}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: %1$s}
        rules: [%2$s, {apiGroups: [""], resources: [configmaps], verbs: [granted]}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: %1$s}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: %1$s}
        subjects: [{kind: ServiceAccount, name: %1$s}]
        """
            .formatted(name, String.join(", ", rules));
    String scope = " --namespace=" + namespace;
    kubectl(server, "create --validate=false -f -" + scope, manifest);
    String token = kubectl(server, "create token " + name + scope, "").strip();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!kubectl(server, "auth can-i --list --token=" + token + scope, "").contains("granted")) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("the RoleBinding " + name + " did not take effect");
      }
    }
    return Files.readString(server.kubeconfig()).replaceAll("token: \".*\"", "token: " + token);
  }

  private static String kubectl(KubernetesApiServer server, String arguments, String input)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Programs.get("kubectl").toString());
    command.add("--kubeconfig=" + server.kubeconfig());
    command.add("--cache-dir=" + server.kubeconfig().resolveSibling("cache"));
    command.addAll(List.of(arguments.split(" ")));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    Process process = builder.start();
    try (OutputStream stdin = process.getOutputStream()) {
      stdin.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("kubectl failed: " + output);
    }
    return output;
  }
}
