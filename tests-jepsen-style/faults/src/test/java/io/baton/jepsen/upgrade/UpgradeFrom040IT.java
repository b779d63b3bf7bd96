package io.baton.jepsen.upgrade;

import io.baton.testing.Release;

final class UpgradeFrom040IT extends RollingUpgrade {
  UpgradeFrom040IT() {
    super(Release.V0_4_0);
  }
}
