package io.baton.jepsen.bench;

import io.baton.jepsen.bench.systems.BatonCandidates;
import io.baton.jepsen.bench.systems.EtcdCandidates;
import io.baton.jepsen.bench.systems.ZooKeeperCandidates;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Stands in elections from a process of its own, so that it can be killed. It prints a line for
 * each {@link Step}, and resigns when its standard input has a line or ends.
 */
public final class CandidateMain {
  /** What the process reports, together with its {@link System#nanoTime}. */
  enum Step {
    STARTED,
    REGISTERED,
    /** The process has won every election. */
    ELECTED,
    LOST,
    RESIGNING
  }

  private CandidateMain() {}

  /** Runs the candidates. The arguments are their name, and then those of a {@link Candidacy}. */
  public static void main(String[] arguments) throws Exception {
    Candidacy candidacy = Candidacy.parse(List.of(arguments).subList(1, arguments.length));
    Candidates.Listener listener = new Reporter(candidacy.elections());
    report(Step.STARTED);
    Candidates candidates =
        switch (candidacy.system()) {
          case "etcd" -> new EtcdCandidates(candidacy, listener);
          case "ZooKeeper" -> new ZooKeeperCandidates(candidacy, listener);
          default -> new BatonCandidates(candidacy, arguments[0], listener);
        };
    candidates.awaitRegistered();
    report(Step.REGISTERED);
    var _ = System.in.read();
    report(Step.RESIGNING);
    candidates.resign();
    System.exit(0);
  }

  private static void report(Step step) {
    System.out.println(step + " " + System.nanoTime());
  }

  private static final class Reporter implements Candidates.Listener {
    private final AtomicInteger missing;

    Reporter(int elections) {
      missing = new AtomicInteger(elections);
    }

    @Override
    public void elected() {
      if (missing.decrementAndGet() == 0) {
        report(Step.ELECTED);
      }
    }

    @Override
    public void lost() {
      missing.incrementAndGet();
      report(Step.LOST);
    }
  }
}
