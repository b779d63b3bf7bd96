package io.baton.jepsen.upgrade;

import io.baton.testing.Release;

final class UpgradeFrom030IT extends RollingUpgrade {
  UpgradeFrom030IT() {
    super(Release.V0_3_0);
  }
}
