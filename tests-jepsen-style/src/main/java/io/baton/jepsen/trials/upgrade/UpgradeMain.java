package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.trials.GuaranteeReport;
import java.nio.file.Path;

/** What {@code scripts/compat upgrade} runs: a cluster of an old release becomes a new one's. */
public final class UpgradeMain {
  private static final int USAGE = 2;

  private UpgradeMain() {}

  /**
   * Takes name, distribution and members' class path of the old release, then of the new one. Exits
   * 0 if every promise was kept, else 1.
   */
  public static void main(String[] args) throws InterruptedException {
    if (args.length != 6) {
      System.err.println("usage: upgrade NAME HOME MEMBER-CLASSES NAME HOME MEMBER-CLASSES");
      System.exit(USAGE);
      return;
    }
    InstalledRelease old = new InstalledRelease(args[0], Path.of(args[1]), args[2]);
    InstalledRelease today = new InstalledRelease(args[3], Path.of(args[4]), args[5]);
    GuaranteeReport promises = new GuaranteeReport(System.out);
    OldDataDirectory.run(old, today, promises);
    RollingUpgrade.run(old, today, promises);
    System.exit(promises.conclude());
  }
}
