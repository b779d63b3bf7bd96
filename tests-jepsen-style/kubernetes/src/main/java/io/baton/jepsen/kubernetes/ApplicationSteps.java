package io.baton.jepsen.kubernetes;

import static io.baton.jepsen.kubernetes.Testbed.check;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The steps that try the application examples. Each returns a summary, or throws. */
final class ApplicationSteps {
  private final Testbed testbed;
  private boolean deployed;

  ApplicationSteps(Testbed testbed) {
    this.testbed = testbed;
  }

  /** Pod Security only warns about a Deployment whose pods it will reject. */
  String admission() {
    String accepted =
        testbed.shell(
            """
        for file in examples/kubernetes-*.yaml; do
          kubectl create --dry-run=client -o json -f $file | jq '.metadata.namespace = "default"' |
            kubectl create --dry-run=server --warnings-as-errors -f - >/dev/null && echo $file || failed=1
        done
        exit ${failed:-0}
        """);
    return accepted.lines().count() + " examples are accepted without a warning";
  }

  /** Deploys the example, and fails it over by deleting a pod and by a crash. */
  String failover(String example) throws IOException, InterruptedException {
    deploy(example);
    if (!example.equals("embedded")) {
      String found =
          testbed.shell(
              "kubectl -n jobs exec deploy/jobs -c jobs -- find / -xdev -name java -o -name libjvm.so");
      check(found.isEmpty(), "the application's image contains Java: " + found);
    }
    String deletion = deleteActivePod();
    ActiveRole before = ActiveRole.await(testbed);
    long start = System.nanoTime();
    testbed
        .cluster()
        .crash(
            testbed.cluster().client().pods().inNamespace("jobs").withName(before.pod()).require());
    // The container restarts under the same member ID, so either pod may become active.
    ServiceClient.await("a new activation", response -> !response.equals(before.response()));
    String crash = Testbed.since(start);
    awaitSuccessor(before);
    return "the Service followed "
        + deletion
        + " after a pod's deletion, and "
        + crash
        + " after a crash";
  }

  /** Changes the address example to --pod-label, with only the rights that its comment names. */
  String podLabel() throws IOException, InterruptedException {
    deployIfNeeded();
    String manifest =
        Files.readString(testbed.directory().resolve("examples/kubernetes-address.yaml"))
            .replace("--service=jobs", "--pod-label=role=active")
            .replaceFirst("(?m)^spec:\n", "spec:\n  selector: {app: jobs, role: active}\n");
    Matcher rules =
        Pattern.compile("(?ms)^rules:.*?--pod-label[^\n]*\n(.*?)^---").matcher(manifest);
    check(rules.find(), "the address example names no rule for --pod-label");
    Files.writeString(
        testbed.directory().resolve("pod-label.yaml"),
        rules.replaceFirst(match -> "rules:\n" + match.group(1).replace("# ", "") + "---"));
    testbed.shell(
        """
        kubectl -n jobs delete --cascade=foreground -f examples/kubernetes-address.yaml
        kubectl -n jobs apply -f pod-label.yaml
        """);
    testbed.awaitReady("jobs", "jobs-address", 2);
    return "the Service followed " + deleteActivePod() + " after a pod's deletion";
  }

  void deployIfNeeded() throws InterruptedException {
    if (!deployed) {
      deploy("cold");
    }
  }

  private void deploy(String example) throws InterruptedException {
    String file = "kubernetes-" + example + ".yaml";
    String output;
    if (deployed) {
      // Each example has to create the group itself.
      testbed.shell("kubectl -n jobs delete deployment jobs --cascade=foreground");
      if (testbed.hasGroup("jobs")) {
        testbed.shell("kubectl -n baton exec baton-0 -- baton group delete jobs --timeout 2m");
      }
      Testbed.await("the deletion of the group", () -> !testbed.hasGroup("jobs"));
      output = testbed.shell("kubectl -n jobs apply -f examples/" + file);
    } else {
      output =
          testbed.shell(
              testbed.manual().commands("Applications").replace("kubernetes-cold.yaml", file));
    }
    deployed = true;
    check(!output.contains("Warning:"), output);
    for (String app : List.of("jobs", "jobs-address")) {
      for (Pod pod : testbed.awaitReady("jobs", app, 2)) {
        check(Testbed.restarts(pod) == 0, Testbed.name(pod) + " has restarted");
      }
    }
  }

  private String deleteActivePod() throws InterruptedException {
    ActiveRole before = ActiveRole.await(testbed);
    long start = System.nanoTime();
    testbed.cluster().client().pods().inNamespace("jobs").withName(before.pod()).delete();
    ServiceClient.await("another pod", response -> !response.pod().equals(before.pod()));
    String time = Testbed.since(start);
    awaitSuccessor(before);
    return time;
  }

  private void awaitSuccessor(ActiveRole before) throws InterruptedException {
    testbed.awaitReady("jobs", "jobs", 2);
    ActiveRole after = ActiveRole.await(testbed);
    check(after.epoch() > before.epoch(), "the epoch did not increase: " + after);
    // A Service that also routes to the passive pod would fail about half of these.
    for (int i = 0; i < 20; i++) {
      check(
          ServiceClient.get(Duration.ofSeconds(10)).equals(Optional.of(after.response())),
          "a request did not reach " + after.pod());
    }
  }
}
