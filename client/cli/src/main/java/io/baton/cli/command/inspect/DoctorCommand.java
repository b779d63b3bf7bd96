package io.baton.cli.command.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.cluster.CertificateReader;
import io.baton.cli.cluster.FactCollector;
import io.baton.cli.command.Subcommand;
import io.baton.cli.command.VersionCommand;
import io.baton.cli.doctor.Assessment;
import io.baton.cli.doctor.AssessmentText;
import io.baton.cli.doctor.CheckReport;
import io.baton.cli.doctor.ClientFacts;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.operator.internal.PagedLister;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.JobRecord;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Implements {@code baton doctor}, which runs diagnostic checks and suggests fixes. */
@Command(
    name = "doctor",
    description = "Diagnose the cluster and its environment, and suggest fixes.",
    footer = {
      "",
      "Checks endpoints, credentials, certificates, ports, the quorum, versions, settings, clocks,"
          + " disks, round trips and groups. It changes nothing, and works without a leader. Round"
          + " trips are measured from this machine, so run it where your services run. --timeout"
          + " applies to each request.",
      "",
      "Exit codes: 0 OK or only notes, 10 WARNING, 11 DOWN (a group has no active member, or blocks writes), 3 no"
          + " coordinator reachable, 4 no leader or quorum, 8 permission denied."
    })
public final class DoctorCommand extends Subcommand implements Callable<Integer> {
  @Override
  public Integer call() {
    context.findProfile(List.of());
    List<String> endpoints =
        context.parsedEndpoints().stream().map(HostPort::toString).distinct().toList();
    Credentials credentials = context.credentials();
    ClientFacts client =
        new ClientFacts(
            VersionCommand.version(),
            endpoints,
            context.hasEnvironmentEndpoints(),
            CertificateReader.of(credentials));
    try (FactCollector collector = new FactCollector(credentials, context.timeout())) {
      Assessment assessment =
          Assessment.of(collector.facts(client, this::fetchRemainingPages, this::fetchProblemJobs));
      context.printPlain(
          () -> json(assessment), display -> AssessmentText.render(assessment, display));
      return assessment.code().number();
    }
  }

  private GetStatusResponse fetchRemainingPages(HostPort leader, GetStatusResponse status) {
    try (ClusterClient cluster = connect(leader)) {
      return new PagedLister(cluster, true).complete(status);
    } catch (CommandFailure failure) {
      context.notice(
          "warning: only the first page of groups is checked: " + failure.lines().get(0));
      return status;
    }
  }

  private List<JobRecord> fetchProblemJobs(HostPort leader, GetStatusResponse status) {
    try (ClusterClient cluster = connect(leader)) {
      return ProblemJobs.read(context.operator(cluster), status);
    } catch (CommandFailure failure) {
      context.notice("warning: the jobs are not checked: " + failure.lines().get(0));
      return List.of();
    }
  }

  private ClusterClient connect(HostPort leader) {
    return new ClusterClient(
        List.of(leader), context.credentials(), context.timeout(), context::notice);
  }

  private static JsonObject json(Assessment assessment) {
    JsonArray subjects = new JsonArray();
    for (CheckReport subject : assessment.subjects()) {
      JsonObject item = new JsonObject();
      item.addProperty("name", subject.name());
      item.addProperty("result", subject.result());
      item.addProperty("measured", subject.measured());
      subjects.add(item);
    }
    JsonObject json = new JsonObject();
    json.addProperty("health", assessment.health().name());
    json.addProperty("clusterName", assessment.cluster());
    json.addProperty("atMillis", assessment.at().toEpochMilli());
    json.add("subjects", subjects);
    json.add("findings", ProblemJson.of(assessment.findings()));
    return json;
  }
}
