package io.baton.cli.command.sidecar;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.baton.agent.Agent;
import io.baton.agent.job.JobsUnavailableException;
import io.baton.agent.job.Schedule;
import io.baton.cli.text.Table;
import io.baton.files.internal.MetadataKeys;
import io.baton.operator.ExitCode;
import io.baton.operator.OperatorException;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.Presence;
import io.baton.run.cron.Crontab;
import io.baton.run.cron.CrontabFiles;
import io.baton.run.cron.CrontabLine;
import io.baton.run.cron.CrontabScheduler;
import io.baton.run.cron.OtherCrontabs;
import io.baton.run.cron.OutputDelivery;
import io.baton.run.job.CommandMember;
import io.baton.run.job.CommandMember.OnShutdown;
import io.baton.run.os.InheritedEnvironment;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the lines of a crontab as jobs, and follows the changes of its files. */
@Command(
    name = "cron",
    description = {
      "Run a crontab on several machines, each line once per due time.",
      "Run it as a service on every machine, in place of cron. A group has one crontab, which may"
          + " consist of several files. A changed file is loaded within 30s. SIGTERM waits for the"
          + " running commands, and a second one stops them."
    })
public final class CronCommand extends MemberSubcommand {
  private static final long POLL_MILLIS = 1_000;
  private static final long JOIN_POLL_MILLIS = 100;
  private static final int MAX_MEMBER_ID_CHARS = 63;

  // A new version runs no line for a due time that the old one has won, and needs time to join.
  private static final int FIRST_RELOAD_SECOND = 20;
  private static final int LAST_RELOAD_SECOND = 55;

  /** As under cron, a command inherits nothing from the daemon. */
  private static final InheritedEnvironment NOTHING =
      new InheritedEnvironment(List.of(), 0, 0, List.of());

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "FILE",
      description = "The crontab, in the format of Debian's cron. Cron itself must not read it.")
  List<Path> files = List.of();

  @Option(
      names = "--system",
      description = "Each line names its user, as in /etc/crontab. Other users' lines need root.")
  boolean system;

  @Option(
      names = "--time-zone",
      paramLabel = "ZONE",
      description =
          "The time zone of the lines, such as Europe/Berlin. Default: the zone of each job's"
              + " record. A new job gets the machine's.")
  @Nullable String timeZone;

  @Option(
      names = "--check",
      description = "Only check the files, and list each line's job and next due time.")
  boolean check;

  /** A process that has joined may follow its files to any crontab. */
  private boolean hasJoined;

  @Override
  public Integer call() throws InterruptedException {
    requireLinux();
    CrontabFiles source = new CrontabFiles(files, system);
    Crontab crontab;
    try {
      crontab = checked(source.load());
    } catch (IllegalArgumentException e) {
      throw CommandFailure.usage(String.valueOf(e.getMessage()));
    }
    if (check) {
      print(crontab.lines(), Instant.now());
      return ExitCode.OK.number();
    }
    return asMember(OnShutdown.AWAIT_CRONTAB, NOTHING, member -> run(member, source, crontab));
  }

  private Crontab checked(Crontab crontab) {
    for (CrontabLine line : crontab.lines()) {
      var _ = schedule(line);
      line.times()
          .warnings()
          .forEach(warning -> context.notice("warning: " + line.place() + ": " + warning));
    }
    return crontab;
  }

  /** In Debian's cron, {@code TZ} affects only the command. {@code CRON_TZ} needs a decision. */
  private Schedule schedule(CrontabLine line) {
    if (timeZone != null) {
      return line.times().asStartedByCron(CronZone.parse(timeZone));
    }
    try {
      return CronZone.schedule(
          line.times(), Map.of("CRON_TZ", line.variables().getOrDefault("CRON_TZ", "")));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(line.place() + ": " + e.getMessage(), e);
    }
  }

  private int run(CommandMember member, CrontabFiles source, Crontab crontab) {
    try (OutputDelivery delivery =
            new OutputDelivery(
                OutputDelivery.SENDMAIL,
                context.streams().host(),
                context.streams().out(),
                context::notice);
        CrontabScheduler scheduler =
            new CrontabScheduler(
                member,
                (suffix, each) -> join(member, suffix, each),
                memberVariables(),
                delivery,
                context::notice)) {
      install(crontab, scheduler, processStart());
      while (!member.awaitShutdown(POLL_MILLIS)) {
        int second = LocalTime.now(ZoneOffset.UTC).getSecond();
        if (second >= FIRST_RELOAD_SECOND && second <= LAST_RELOAD_SECOND) {
          reload(source, scheduler);
        }
      }
    }
    if (member.shutdownSignal().isEmpty()) {
      throw new JobsUnavailableException("crontab", "the coordinators have rejected this member");
    }
    return ExitCode.OK.number();
  }

  private void reload(CrontabFiles source, CrontabScheduler scheduler) {
    try {
      source
          .loadIfChanged()
          .ifPresent(crontab -> install(checked(crontab), scheduler, Instant.now()));
    } catch (IllegalArgumentException e) {
      context.notice("error: " + e.getMessage() + "; the previous crontab stays in effect");
    }
  }

  private void install(Crontab crontab, CrontabScheduler scheduler, Instant since) {
    scheduler.schedule(crontab, this::schedule, since);
    context.notice(
        "loaded version %s of the crontab; commands: %d"
            .formatted(crontab.version(), crontab.lines().size()));
  }

  private Agent join(CommandMember member, String suffix, Crontab crontab) {
    // A long id loses its middle, because its host name and its random end both matter.
    String full = memberId() + suffix;
    int half = MAX_MEMBER_ID_CHARS / 2;
    String id =
        full.length() <= MAX_MEMBER_ID_CHARS
            ? full
            : full.substring(0, half) + full.substring(full.length() - half);
    Agent agent =
        CommandMember.startAgent(
            agentBuilder(id)
                .metadata(MetadataKeys.CRONTAB_JOBS, OtherCrontabs.metadata(crontab))
                .metadata(MetadataKeys.CRONTAB_VERSION, crontab.version()));
    reportCrashes(member, agent);
    if (!hasJoined) {
      hasJoined = true;
      Optional<String> runner = OtherCrontabs.findRunner(crontab, jobsBeside(id, agent, member));
      if (runner.isPresent()) {
        agent.close();
        throw CommandFailure.precondition(
            ("the member %s already runs a crontab in the group %s that has no job in common with this one, and a group has one crontab."
                    + " Use another group, or give every machine all files. To replace the crontab, edit it on the running machines first")
                .formatted(runner.get(), group));
      }
    }
    return agent;
  }

  /** Waits for the member's join, so that at least one of two new members sees the other. */
  private Map<String, String> jobsBeside(String id, Agent agent, CommandMember member) {
    try (ClusterClient cluster = context.connect()) {
      while (!member.awaitShutdown(JOIN_POLL_MILLIS)) {
        Map<String, String> jobs = new TreeMap<>();
        if (agent.isConnected()) {
          context.operator(cluster).groups().members(group).stream()
              .filter(each -> each.getPresence() == Presence.PRESENCE_PRESENT)
              .forEach(each ->
                  jobs.put(each.getId(), each.getMetadataOrDefault(MetadataKeys.CRONTAB_JOBS, "")));
        }
        if (jobs.remove(id) != null) {
          return jobs;
        }
      }
    } catch (OperatorException notPermitted) {
      // The lines that lose a due time to another crontab are still reported as missed.
    }
    return Map.of();
  }

  private void print(List<CrontabLine> lines, Instant now) {
    context.printPlain(
        () -> {
          JsonArray array = new JsonArray();
          lines.forEach(line -> array.add(json(line, now)));
          return array;
        },
        display ->
            new Table<CrontabLine>()
                .text("LINE", CrontabLine::place)
                .text("JOB", CrontabLine::job)
                .text("USER", line -> line.user().name())
                .text("NEXT DUE", line -> nextDue(line, now).orElse("never"))
                .text("SCHEDULE", this::schedule)
                .render(lines, display));
  }

  private JsonObject json(CrontabLine line, Instant now) {
    JsonObject object = new JsonObject();
    object.addProperty("line", line.place());
    object.addProperty("job", line.job());
    object.addProperty("user", line.user().name());
    object.addProperty("nextDue", nextDue(line, now).orElse(null));
    object.addProperty("schedule", schedule(line).description());
    return object;
  }

  private Optional<String> nextDue(CrontabLine line, Instant now) {
    return schedule(line).next(now).map(Instant::toString);
  }

  @Override
  void onJobWarning(String warning) {
    context.notice(warning);
  }
}
