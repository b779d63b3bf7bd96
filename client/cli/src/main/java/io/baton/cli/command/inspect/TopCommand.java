package io.baton.cli.command.inspect;

import io.baton.cli.command.CliContext;
import io.baton.cli.command.ClusterSubcommand;
import io.baton.cli.command.ReadOptions;
import io.baton.cli.output.FullScreenView;
import io.baton.cli.text.Display;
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

/** The groups as they are now, and now, and now. */
@Command(
    name = "top",
    description = {
      "Show the groups, their actives and problems, and the slots without an active, live.",
      "Until interrupted; into a file or a pipe it prints once, or --count times."
    },
    footer = {
      "",
      "Exit codes: 0 printed as often as asked, 2 usage, 130 interrupted; without a first "
          + "answer 3 no coordinator reachable, 4 no leader or quorum."
    })
public final class TopCommand extends ClusterSubcommand {
  private static final Duration LEAST_INTERVAL = Duration.ofMillis(100);

  @Option(
      names = "--interval",
      paramLabel = "DURATION",
      description = "How often, for example 500ms or 10s; 100ms at least. Default: 2s.")
  Duration interval = Duration.ofSeconds(2);

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "Print so many times, one after the other.")
  int count;

  @Mixin ReadOptions read = new ReadOptions();

  public TopCommand(CliContext context) {
    super(context);
  }

  @Override
  public ExitCode run(ClusterClient cluster) {
    check();
    if (count == 0 && context.shell().terminal().live() && !context.json()) {
      live(cluster);
    } else {
      print(cluster, Math.max(1, count));
    }
    return ExitCode.OK;
  }

  private void check() {
    if (count < 0) {
      throw new CommandFailure(ExitCode.USAGE, "--count: " + count + " is not 1 or more");
    }
    if (interval.compareTo(LEAST_INTERVAL) < 0) {
      throw new CommandFailure(
          ExitCode.USAGE, "--interval: " + interval.toMillis() + "ms is less than 100ms");
    }
  }

  private void print(ClusterClient cluster, int times) {
    for (int time = 0; time < times && !context.shell().out().checkError(); time++) {
      if (time > 0) {
        sleep();
      }
      GetStatusResponse status = StatusCommand.ask(cluster, read.local);
      String gap = time == 0 ? "" : "\n";
      context.printNext(status, display -> gap + text(cluster, status).stripTrailing());
    }
  }

  /** Ends by an interrupt, or when nobody looks any more. */
  private void live(ClusterClient cluster) {
    // A first answer, or the reason why there is none, before the screen is taken.
    String last = text(cluster, StatusCommand.ask(cluster, read.local));
    FullScreenView screen = new FullScreenView(context.shell().out());
    Thread atTheEnd = new Thread(screen::close, "screen");
    Runtime.getRuntime().addShutdownHook(atTheEnd);
    try (screen) {
      String frame = last;
      while (!context.shell().out().checkError()) {
        screen.draw(frame, context.shell().terminal().size().get().rows());
        sleep();
        try {
          last = text(cluster, StatusCommand.ask(cluster, read.local));
          frame = last;
        } catch (CommandFailure failure) {
          frame = "NO ANSWER: " + String.join("; ", failure.lines()) + "\nBefore:\n\n" + last;
        }
      }
    } finally {
      forget(atTheEnd);
    }
  }

  private static void forget(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // It is running.
    }
  }

  private String text(ClusterClient cluster, GetStatusResponse status) {
    Display display = context.display();
    Set<String> answering = StatusCommand.answering(cluster, status);
    return WrappedText.fit(TopText.render(status, answering, display), display.columns());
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
