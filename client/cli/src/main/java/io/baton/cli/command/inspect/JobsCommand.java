package io.baton.cli.command.inspect;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.PlainJson;
import io.baton.cli.text.JobTable;
import io.baton.operator.ExitCode;
import io.baton.operator.JobAdmin;
import io.baton.operator.internal.ClusterClient;
import io.baton.proto.v1.JobRecord;
import io.baton.proto.v1.ListJobsRequest;
import io.baton.proto.v1.ListJobsResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code baton jobs}, which shows the run record of each job. */
@Command(name = "jobs", description = "List the jobs with their last run and next due time.")
public final class JobsCommand extends ClusterSubcommand {
  @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Show only jobs of this group.")
  String group = "";

  @Option(
      names = "--problems",
      description = "Show only jobs with a problem, such as a missed, failed or overlong run.")
  boolean problems;

  @Option(names = "--job", paramLabel = "NAME", description = "Show only jobs of this name.")
  String name = "";

  @Option(names = "--runs", description = "Show the recent runs of each job, newest first.")
  boolean runs;

  @Mixin ReadOptions read = new ReadOptions();

  @Override
  public ExitCode run(ClusterClient cluster) {
    ListJobsRequest request =
        ListJobsRequest.newBuilder()
            .setLocal(read.local)
            .setGroup(group)
            .setOnlyProblems(problems)
            .setName(name)
            .setWithRuns(runs)
            .build();
    ListJobsResponse response = context.operator(cluster).jobs().list(request);
    List<JobRecord> jobs = response.getJobsList();
    context.printPlain(
        () -> json(jobs),
        display -> runs ? JobTable.ofRuns(jobs, display) : JobTable.of(jobs, display));
    context.warnIfStale(cluster, read);
    return ExitCode.OK;
  }

  private static JsonArray json(List<JobRecord> jobs) {
    JsonArray array = new JsonArray();
    for (JobRecord job : jobs) {
      JsonObject json = PlainJson.of(job);
      json.addProperty("overdue", JobAdmin.isOverdue(job));
      array.add(json);
    }
    return array;
  }
}
