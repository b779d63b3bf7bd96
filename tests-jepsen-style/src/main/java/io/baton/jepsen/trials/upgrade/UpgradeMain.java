package io.baton.jepsen.trials.upgrade;

import io.baton.jepsen.trials.GuaranteeReport;
import java.nio.file.Path;

/**
 * The entry point of {@code scripts/compat upgrade}, which upgrades a cluster from an old release
 * to a new one.
 */
public final class UpgradeMain {
  private static final int USAGE = 2;

  private UpgradeMain() {}

  /**
   * Runs the upgrade tests. The arguments are the name, the distribution and the members' class
   * path of the old release, followed by those of the new release. Exits with 0 if all guarantees
   * held, and with 1 if not.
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
