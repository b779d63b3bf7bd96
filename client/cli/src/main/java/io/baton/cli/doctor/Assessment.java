package io.baton.cli.doctor;

import io.baton.cli.text.HealthStatus;
import io.baton.health.problem.Problem;
import io.baton.health.problem.Problems;
import io.baton.health.problem.Severity;
import io.baton.operator.ExitCode;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * The result of all doctor checks.
 *
 * @param cluster the cluster's name, or an empty string if no coordinator reported it
 * @param code the exit code, with the same meaning as for {@code status --check}
 */
public record Assessment(String cluster, Instant at, List<CheckReport> subjects, ExitCode code) {
  /** The checks in report order. Checks whose problems would prevent other checks come first. */
  private static final List<Function<ClusterFacts, CheckReport>> CHECKS =
      List.of(
          EndpointCheck::of,
          CredentialCheck::of,
          CertificateCheck::of,
          PortCheck::of,
          QuorumCheck::of,
          VersionCheck::of,
          SettingCheck::of,
          ClockCheck::of,
          StorageCheck::of,
          TimingCheck::of,
          PublishedProblems::groups);

  public Assessment {
    subjects = List.copyOf(subjects);
  }

  /** Runs every check on the facts. */
  public static Assessment of(ClusterFacts facts) {
    List<Problem> published = PublishedProblems.of(facts);
    List<CheckReport> subjects =
        CHECKS.stream().map(check -> check.apply(facts).with(published)).toList();
    return new Assessment(
        facts.roster().status().map(GetStatusResponse::getClusterName).orElse(""),
        facts.now(),
        subjects,
        facts.confirmedStatus().isPresent()
            ? exitCodeBySeverity(subjects)
            : exitCodeWithoutLeader(facts.roster()));
  }

  /** Returns the problems of all subjects. */
  public List<Problem> findings() {
    return findings(subjects);
  }

  private static List<Problem> findings(List<CheckReport> subjects) {
    return subjects.stream().flatMap(subject -> subject.findings().stream()).toList();
  }

  private static ExitCode exitCodeBySeverity(List<CheckReport> subjects) {
    return switch (Problems.worst(findings(subjects)).orElse(Severity.NOTE)) {
      case NOTE -> ExitCode.OK;
      case WARNING -> ExitCode.WARNING;
      case DOWN -> ExitCode.DOWN;
    };
  }

  private static ExitCode exitCodeWithoutLeader(ClusterRoster roster) {
    List<ContactResult> contacts = roster.contacts();
    if (contacts.stream().allMatch(contact -> contact.status().isEmpty())
        && contacts.stream().anyMatch(CredentialCheck::isRefusal)) {
      return ExitCode.PERMISSION;
    }
    return contacts.stream()
            .anyMatch(contact ->
                contact.hello().isPresent() || contact.failedWith(ContactFailure.Kind.STARTING))
        ? ExitCode.NO_LEADER
        : ExitCode.UNREACHABLE;
  }

  /** Returns the overall health, or {@code UNKNOWN} if the cluster could not be queried. */
  public HealthStatus health() {
    return switch (code) {
      case OK -> HealthStatus.OK;
      case WARNING -> HealthStatus.WARNING;
      case DOWN, NO_LEADER -> HealthStatus.DOWN;
      default -> HealthStatus.UNKNOWN;
    };
  }
}
