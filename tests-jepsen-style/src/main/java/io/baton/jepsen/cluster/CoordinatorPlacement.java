package io.baton.jepsen.cluster;

import java.util.ArrayList;
import java.util.List;

/** Decides where coordinators run. */
@FunctionalInterface
public interface CoordinatorPlacement {
  /** All of them on the loopback interface, each with free ports of its own. */
  CoordinatorPlacement LOOPBACK = CoordinatorPlacement::onLoopback;

  /** The sites of these coordinators, in their order. */
  List<ProcessLocation> sites(List<String> ids);

  private static List<ProcessLocation> onLoopback(List<String> ids) {
    List<Integer> ports = FreePorts.free(3 * ids.size());
    List<ProcessLocation> sites = new ArrayList<>();
    for (int i = 0; i < ids.size(); i++) {
      sites.add(ProcessLocation.loopback(ports.subList(3 * i, 3 * i + 3)));
    }
    return sites;
  }
}
