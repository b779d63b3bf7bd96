package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.testing.FreePorts;
import java.util.ArrayList;
import java.util.List;

/** Decides where coordinators run. */
@FunctionalInterface
public interface CoordinatorPlacement {
  /** Places all coordinators on the loopback interface, each with its own free ports. */
  CoordinatorPlacement LOOPBACK = CoordinatorPlacement::onLoopback;

  /** Returns the locations of the given coordinators, in the same order. */
  List<ProcessLocation> locations(List<String> ids);

  private static List<ProcessLocation> onLoopback(List<String> ids) {
    List<Integer> ports = FreePorts.free(3 * ids.size());
    List<ProcessLocation> locations = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      locations.add(ProcessLocation.loopback(ports.subList(3 * i, 3 * i + 3)));
    }
    return locations;
  }
}
