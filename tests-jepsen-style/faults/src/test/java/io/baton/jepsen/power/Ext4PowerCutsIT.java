package io.baton.jepsen.power;

import io.baton.jepsen.machine.FileSystemType;

/** Runs the power cuts on ext4. */
final class Ext4PowerCutsIT extends PowerCutSoak {
  Ext4PowerCutsIT() {
    super(FileSystemType.EXT4);
  }
}
