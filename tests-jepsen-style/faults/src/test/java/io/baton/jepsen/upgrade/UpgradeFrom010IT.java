package io.baton.jepsen.upgrade;

import io.baton.testing.Release;

final class UpgradeFrom010IT extends RollingUpgrade {
  UpgradeFrom010IT() {
    super(Release.V0_1_0);
  }
}
