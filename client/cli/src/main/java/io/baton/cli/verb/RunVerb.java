package io.baton.cli.verb;

import io.baton.operator.ExitCode;
import io.baton.operator.internal.Failure;
import io.baton.run.RunSettings;
import io.baton.run.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A supervisor, in this process, until the command is done or somebody ends it. */
@Command(
    name = "run",
    description = {
      "Run a command only where this member of the group is active.",
      "baton run GROUP -- COMMAND...",
      "It runs on one machine at a time, and is followed on another one where it fails, or its"
          + " machine does."
    })
final class RunVerb implements Callable<Integer> {
  private final Context context;

  @Parameters(index = "0", paramLabel = "GROUP", description = "The group; it has to exist.")
  String group = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "What to run, behind --, without a shell.")
  List<String> command = List.of();

  @Option(
      names = "--member",
      paramLabel = "ID",
      description = "This member's id within the group; otherwise the host's name.")
  String member = "";

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description = "Where clients reach the service; told to all who watch the group.")
  String address = "";

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "Where balancers ask for /active, /passive, /ready, /live and /role.")
  String http = "";

  @Option(
      names = "--warm",
      description =
          "The command always runs, and is told of its role by --on-active and --on-passive; it is "
              + "killed, and started anew, where it does not become passive in time.")
  boolean warm;

  @Option(
      names = "--on-active",
      paramLabel = "SIGNAL|URL|LINE",
      description =
          "How to make a warm command active: SIGUSR1, say; a URL that gets a POST and answers 2xx; or a "
              + "line of shell that ends with 0. It has worked when that has.")
  String onActive = "";

  @Option(
      names = "--on-passive",
      paramLabel = "SIGNAL|URL|LINE",
      description =
          "The same to make it passive. Nobody can tell when a signal has worked: the next member waits "
              + "for all of --stop-grace.")
  String onPassive = "";

  @Option(
      names = "--spec-commands",
      description = "Run commands that the group's file has its members run as checks.")
  boolean specCommands;

  @Option(
      names = "--linger",
      paramLabel = "DURATION",
      description =
          "How long the command goes on when another member is to be active, so that balancers can turn "
              + "away from it first: 50ms.")
  Duration linger = Duration.ofMillis(50);

  @Option(
      names = "--stop-grace",
      paramLabel = "DURATION",
      description =
          "How long the command may take to end after a SIGTERM, or to become passive, before it is killed: "
              + "10s. When the lease moves, at most as long as it would have lasted.")
  Duration stopGrace = Duration.ofSeconds(10);

  @Option(
      names = "--restarts",
      paramLabel = "N",
      description =
          "How often a command that fails is started again here, before another member is to try: "
              + "${DEFAULT-VALUE} times "
              + "within --restart-window. One that ends with 0 is done, and so is this.")
  int restarts = 3;

  @Option(
      names = "--restart-window",
      paramLabel = "DURATION",
      description = "What --restarts counts within: 1m.")
  Duration restartWindow = Duration.ofMinutes(1);

  @Option(
      names = "--epoch-file",
      paramLabel = "FILE",
      description = "Where to write BATON_GROUP, BATON_MEMBER and BATON_EPOCH while active.")
  @Nullable Path epochFile;

  RunVerb(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    AtomicBoolean done = new AtomicBoolean();
    try (Supervisor supervisor = Supervisor.start(settings(), context::notice)) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> end(supervisor, done), "baton-end"));
      supervisor.await();
      done.set(true);
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      throw new Failure(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
    return ExitCode.OK.number();
  }

  /** Whoever is told to end, and does so in good order, ends well. */
  private static void end(Supervisor supervisor, AtomicBoolean done) {
    if (!done.get()) {
      supervisor.close();
      Runtime.getRuntime().halt(ExitCode.OK.number());
    }
  }

  private RunSettings settings() {
    if (restarts < 0) {
      throw new Failure(ExitCode.USAGE, "--restarts: is below 0");
    }
    if (!address.matches("|.+:[0-9]{1,5}") || address.contains("/")) {
      throw new Failure(ExitCode.USAGE, "--address: '" + address + "' is not HOST:PORT");
    }
    if (warm ? onActive.isEmpty() || onPassive.isEmpty() : !(onActive + onPassive).isEmpty()) {
      throw new Failure(
          ExitCode.USAGE, "--warm, --on-active and --on-passive: give all of them, or none");
    }
    return new RunSettings(
        List.of(context.endpoints()),
        group,
        member.isEmpty() ? context.shell().host().toLowerCase(Locale.ROOT) : member,
        address,
        http,
        command,
        warm ? new RunSettings.Warm(onActive, onPassive) : null,
        linger,
        stopGrace,
        restarts,
        restartWindow,
        epochFile,
        specCommands);
  }
}
