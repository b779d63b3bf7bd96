package io.baton.jepsen.trials.upgrade;

import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.jepsen.trials.GuaranteeReport;
import java.nio.file.Path;

/**
 * The entry point of {@code scripts/compat upgrade}, which upgrades a cluster from an old release
 * to a new one.
 */
public final class UpgradeMain {
  private static final int EXIT_USAGE = 2;

  private UpgradeMain() {}

  /**
   * Runs the upgrade tests. The arguments are the feature level, the name, the distribution and the
   * members' class path of the old release, followed by the last three for the new release. Exits
   * with 0 if all guarantees held, and with 1 if not.
   */
  public static void main(String[] args) throws InterruptedException {
    if (args.length != 7) {
      System.err.println("usage: upgrade LEVEL NAME HOME MEMBER-CLASSES NAME HOME MEMBER-CLASSES");
      System.exit(EXIT_USAGE);
      return;
    }
    InstalledRelease old =
        new InstalledRelease(args[1], Path.of(args[2]), args[3], Integer.parseInt(args[0]));
    InstalledRelease current =
        new InstalledRelease(args[4], Path.of(args[5]), args[6], FeatureLevel.LATEST);
    GuaranteeReport report = new GuaranteeReport(System.out);
    OldDataDirectory.run(old, current, report);
    RollingUpgrade.run(old, current, report);
    System.exit(report.finish());
  }
}
