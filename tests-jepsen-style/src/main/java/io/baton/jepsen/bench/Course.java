package io.baton.jepsen.bench;

import io.baton.jepsen.cluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * What each contender goes through: an empty start, what its first clients ask within half a minute
 * of that, the same again after a load, sessions that only stay, the death of a server, and a
 * restart after kill -9. "Cold" is the servers' code; this program's own has run before ({@link
 * #rehearse}).
 */
final class Course {
  static final int MANY = 64;
  static final int MORE = 256;
  private static final Duration START = Duration.ofMinutes(2);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int WATCHERS = 1_000;
  private static final int MEMBERS = 200;
  private static final int TIMES = 10;
  private static final long PAUSE_MILLIS = 100;
  private static final int LONG_HISTORY = 1_000_000;

  private final Figures figures;
  private final PeersOptions options;
  private final Series series;
  private final Consumer<String> progress;
  private int written;

  Course(Figures figures, Series series, PeersOptions options, Consumer<String> progress) {
    this.progress = progress;
    this.figures = figures;
    this.series = series;
    this.options = options;
  }

  /** Lets this program's own code run on a cluster that counts for nothing. */
  static void rehearse(Contender contender, PeersOptions options) throws Exception {
    Course course = new Course(new Figures(), new Series(), options.withSeconds(1), figure -> {});
    double unused = course.startSeconds(contender);
    course.ask(contender, true, MEMBERS);
    contender.join(MEMBERS).close();
    try (Crowd crowd = contender.crowd(MEMBERS);
        Renewals renewals = new Renewals(crowd)) {
      Joining.all(crowd);
      TimeUnit.SECONDS.sleep(1);
      renewals.check();
    }
  }

  /** The first part: the start, and what clients ask cold and warm. */
  void runLoads(Contender contender) throws InterruptedException {
    String name = contender.name();
    written = 0;
    note(Row.START, name, startSeconds(contender));
    ask(contender, true, WATCHERS);
    try (Clients clients = contender.connect(MANY, PATIENCE)) {
      series.add(name, write(clients, MANY, options.warming()));
    }
    ask(contender, false, WATCHERS);
  }

  void run(Contender contender) throws InterruptedException {
    String name = contender.name();
    runLoads(contender);
    rest(contender);
    new Interruptions(contender, options, (row, figure) -> note(row, name, figure)).run();
    new Crowds(contender, options, (row, figure) -> note(row, name, figure)).run();
    restart(contender);
    contender.measureAlone((row, figure) -> note(row, name, figure));
  }

  /** Shows it at once: a round takes minutes. */
  void note(Row row, String contender, double figure) {
    figures.add(row, contender, figure);
    progress.accept("%s: %s %s, %s".formatted(contender, Table.text(figure), row.unit, row.title));
  }

  private double startSeconds(Contender contender) throws InterruptedException {
    long begun = System.nanoTime();
    contender.start();
    Await.until(contender.name() + "'s first write", START, contender::takesWrites);
    return (System.nanoTime() - begun) / 1e9;
  }

  private Latencies write(Clients clients, int outstanding, Duration time)
      throws InterruptedException {
    Latencies latencies = ClosedLoop.run(clients::write, outstanding, time);
    written += latencies.answers().size();
    return latencies;
  }

  /** What comes seldom goes first, since it is what comes first. */
  private void ask(Contender contender, boolean cold, int watchers) throws InterruptedException {
    String name = contender.name();
    note(cold ? Row.HANDOVER_COLD : Row.HANDOVER, name, handoverMillis(contender));
    note(cold ? Row.EVENT_COLD : Row.EVENT, name, eventMillis(contender, watchers));
    try (Clients clients = contender.connect(MORE, PATIENCE)) {
      note(
          cold ? Row.COMMAND_COLD : Row.COMMAND,
          name,
          write(clients, 1, options.time()).medianMillis());
      note(
          cold ? Row.COMMANDS_64_COLD : Row.COMMANDS_64,
          name,
          write(clients, MANY, options.time()).perSecond());
      note(
          cold ? Row.COMMANDS_256_COLD : Row.COMMANDS_256,
          name,
          write(clients, MORE, options.time()).perSecond());
      note(
          cold ? Row.READS_COLD : Row.READS,
          name,
          ClosedLoop.run(clients::read, MORE, options.time()).perSecond());
    }
  }

  private static double handoverMillis(Contender contender) throws InterruptedException {
    try (Role role = contender.contest()) {
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < TIMES; i++) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        millis.add(role.handOver() / 1e6);
      }
      return Figures.share(0.5, millis);
    }
  }

  private static double eventMillis(Contender contender, int watchers) throws InterruptedException {
    try (Audience audience = contender.gather(watchers)) {
      List<Double> millis = new ArrayList<>();
      for (int i = 0; i < TIMES; i++) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        audience.change().forEach(nanos -> millis.add(nanos / 1e6));
      }
      return Figures.share(0.99, millis);
    }
  }

  private void rest(Contender contender) throws InterruptedException {
    String name = contender.name();
    Rest.Used alone = Rest.of(contender, options.rest());
    note(Row.IDLE_CPU, name, alone.cpuSeconds());
    note(Row.IDLE_MEMORY, name, alone.megabytes());
    long begun = System.nanoTime();
    try (Members members = contender.join(MEMBERS)) {
      note(Row.JOINS, name, MEMBERS / ((System.nanoTime() - begun) / 1e9));
      Rest.Used used = Rest.of(contender, options.rest());
      note(Row.IDLE_CPU_200, name, used.cpuSeconds());
      note(Row.IDLE_MEMORY_200, name, used.megabytes());
      if (members.lost() > 0) {
        throw new IllegalStateException(name + " lost members that were idle");
      }
    }
  }

  private void restart(Contender contender) throws InterruptedException {
    String name = contender.name();
    contender.kill();
    note(Row.RESTART, name, startSeconds(contender));
    // Ratis alone, with an entry of its own for each command, would take ten minutes for a million.
    if (options.large() && contender.grants()) {
      try (Clients clients = contender.connect(MORE, PATIENCE)) {
        while (written < LONG_HISTORY) {
          Latencies unused = write(clients, MORE, options.time());
        }
      }
      contender.kill();
      note(Row.RESTART_LONG, name, startSeconds(contender));
    }
  }
}
