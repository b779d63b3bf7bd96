package io.baton.coordinator.disk;

import io.baton.jepsen.fuzz.FuzzTarget;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Provides the fuzz target for the decoder of a data directory's marker file. */
public final class DiskTargets {
  private DiskTargets() {}

  public static List<FuzzTarget> all() {
    byte[] marker =
        new DirectoryMarker(
                "trials",
                "n1",
                "d1",
                DirectoryMarker.Phase.MEMBER,
                "g",
                new TreeMap<>(Map.of("n1", "d1")),
                0)
            .encode();
    return List.of(
        FuzzTarget.ofBytes("Marker", m -> m.bytes(marker), DirectoryMarker::decode)
            .rejectingWith(IOException.class));
  }
}
