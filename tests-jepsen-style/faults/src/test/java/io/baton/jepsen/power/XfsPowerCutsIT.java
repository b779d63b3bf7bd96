package io.baton.jepsen.power;

import io.baton.jepsen.machine.FileSystemType;

/** Runs the power cuts on XFS. */
final class XfsPowerCutsIT extends PowerCutSoak {
  XfsPowerCutsIT() {
    super(FileSystemType.XFS);
  }
}
