package io.baton.cli.command.inspect;

import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.FullScreenView;
import io.baton.cli.text.Display;
import io.baton.cli.text.StatusDiagnosis;
import io.baton.cli.text.TopText;
import io.baton.cli.text.WrappedText;
import io.baton.operator.ExitCode;
import io.baton.operator.internal.ClusterClient;
import io.baton.operator.internal.CommandFailure;
import io.baton.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code baton top}, a periodically refreshed view of the groups. */
@Command(
    name = "top",
    description = {
      "Show a live view of the groups, their active members, unfilled slots and problems.",
      "Runs until interrupted. If the output is a file or a pipe, it prints once, or --count times."
    },
    footer = {
      "",
      "Exit codes: 0 success, 2 usage error, 130 interrupted. If the first request fails: 3 no"
          + " coordinator reachable, 4 no leader or quorum."
    })
public final class TopCommand extends ClusterSubcommand {
  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

  @Option(
      names = "--interval",
      paramLabel = "DURATION",
      description = "Refresh interval, such as 500ms or 10s. At least 100ms. Default: 2s.")
  Duration interval = Duration.ofSeconds(2);

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Print the view this many times and exit, instead of refreshing it in place.")
  int count;

  @Mixin ReadOptions read = new ReadOptions();

  /** An outdated screen must not look current while a coordinator is silent. */
  @Override
  public Duration requestTimeout() {
    return context.timeout();
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    validateOptions();
    if (count == 0
        && context.streams().terminal().stdoutIsTerminal()
        && !context.isMachineReadable()) {
      runFullScreen(cluster);
    } else {
      print(cluster, Math.max(1, count));
    }
    return ExitCode.OK;
  }

  private void validateOptions() {
    if (count < 0) {
      throw CommandFailure.usage("--count: " + count + " must be at least 1");
    }
    if (interval.compareTo(MIN_INTERVAL) < 0) {
      throw CommandFailure.usage("--interval: " + interval.toMillis() + "ms is less than 100ms");
    }
  }

  private void print(ClusterClient cluster, int times) {
    for (int time = 0; time < times && !context.streams().out().checkError(); time++) {
      if (time > 0) {
        sleep();
      }
      GetStatusResponse status = StatusCommand.fetchStatus(context.operator(cluster), read.local);
      String gap = time == 0 ? "" : "\n";
      context.printNext(status, display -> gap + text(cluster, status).stripTrailing());
    }
  }

  /** Redraws the screen until the thread is interrupted or standard output is closed. */
  private void runFullScreen(ClusterClient cluster) {
    // Fetch the status before switching screens, so that an error stays visible.
    String last = text(cluster, StatusCommand.fetchStatus(context.operator(cluster), read.local));
    FullScreenView screen = new FullScreenView(context.streams().out());
    Thread shutdownHook = new Thread(screen::close, "screen");
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    try (screen) {
      String frame = last;
      while (!context.streams().out().checkError()) {
        screen.draw(
            context.display().escape(frame), context.streams().terminal().size().get().rows());
        sleep();
        try {
          last = text(cluster, StatusCommand.fetchStatus(context.operator(cluster), read.local));
          frame = last;
        } catch (CommandFailure failure) {
          frame =
              "NO ANSWER: " + String.join("; ", failure.lines()) + "\nLast known state:\n\n" + last;
        }
      }
    } finally {
      removeHook(shutdownHook);
    }
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook is already running.
    }
  }

  private String text(ClusterClient cluster, GetStatusResponse status) {
    Display display = context.display();
    Set<String> answering = StatusCommand.respondingCoordinators(cluster, status);
    StatusDiagnosis diagnosis =
        StatusDiagnosis.of(status, ProblemJobs.read(context.operator(cluster), status), answering);
    return WrappedText.fit(TopText.render(diagnosis, display), display.columns());
  }

  private void sleep() {
    try {
      Thread.sleep(interval.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
    }
  }
}
