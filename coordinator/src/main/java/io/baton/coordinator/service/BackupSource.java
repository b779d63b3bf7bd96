package io.baton.coordinator.service;

import java.io.IOException;
import java.io.OutputStream;

/** Copies of the state for people to keep. */
public interface BackupSource {
  /** Freezes what the view shows, which is quick. Core thread. */
  Frozen freeze(StateView view);

  /** A state that is not written yet. */
  interface Frozen {
    /** Of its last change; 0: there is no cluster yet. */
    long revision();

    /** Writes the file's bytes. Blocks; not on the core thread. */
    void writeTo(OutputStream out) throws IOException;
  }
}
