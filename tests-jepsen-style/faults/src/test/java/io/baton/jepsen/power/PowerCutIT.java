package io.baton.jepsen.power;

import io.baton.jepsen.machine.FileSystemType;
import io.baton.jepsen.machine.PowerCut;
import io.baton.jepsen.testbed.Testbed;
import io.baton.jepsen.testbed.WithTestbed;
import io.baton.testing.Area;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cuts the power of a whole cluster once. {@link PowerCutSoak} covers the other cases. */
@Tag(Tier.GATE)
@Tag(Area.POWER)
@Requires({Need.NAMESPACES, Need.VOLATILE_DISKS})
@WithTestbed
final class PowerCutIT {
  @Test
  void allCoordinatorsRecoverFromACutDuringAnAppend(Testbed testbed) throws Exception {
    new PowerCutCluster(testbed, FileSystemType.EXT4)
        .cutAndVerify(
            Activity.LARGE_APPEND, PowerCutCluster.Scope.ALL, 0, new PowerCut.Plan("/log_", 3, 50));
  }
}
