package io.baton.jepsen.upgrade;

import io.baton.testing.Release;

final class UpgradeFrom020IT extends RollingUpgrade {
  UpgradeFrom020IT() {
    super(Release.V0_2_0);
  }
}
