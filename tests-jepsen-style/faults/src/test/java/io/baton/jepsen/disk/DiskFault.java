package io.baton.jepsen.disk;

import static io.baton.jepsen.shim.FileOperation.RENAME;
import static io.baton.jepsen.shim.FileOperation.SYNC;
import static io.baton.jepsen.shim.FileOperation.WRITE;

import io.baton.jepsen.shim.FileOperation;
import io.baton.jepsen.shim.ShimControl;
import java.util.ArrayList;
import java.util.List;

/**
 * One case of the sweep.
 *
 * @param path a part of the paths of the affected files
 */
record DiskFault(Effect effect, Role role, Phase phase, FileOperation operation, String path) {
  private static final String LOG = "/log_";

  enum Effect {
    STALL,
    FAIL
  }

  /** The coordinator with the faulty disk. */
  enum Role {
    LEADER,
    FOLLOWER,
    DEPOSED
  }

  /**
   * What the coordinator is doing. A leader neither truncates its log nor installs a snapshot, so
   * in those phases it is serving a follower that does.
   */
  enum Phase {
    APPEND,
    TRUNCATION,
    SNAPSHOT,
    INSTALLATION,
    ELECTION
  }

  static List<DiskFault> all() {
    List<DiskFault> all = new ArrayList<>();
    for (Effect effect : Effect.values()) {
      for (Phase phase : Phase.values()) {
        for (Role role : Role.values()) {
          for (FileOperation operation : FileOperation.values()) {
            for (String path : paths(role, phase, operation)) {
              all.add(new DiskFault(effect, role, phase, operation, path));
            }
          }
        }
      }
    }
    return all;
  }

  /** Returns the files on which the phase performs the operation. */
  private static List<String> paths(Role role, Phase phase, FileOperation operation) {
    boolean createsFile = List.of(WRITE, SYNC, RENAME).contains(operation);
    return switch (phase) {
      case APPEND, TRUNCATION -> List.of(LOG);
      case SNAPSHOT -> List.of("/snapshots/");
      case INSTALLATION ->
          List.of(role == Role.LEADER ? "/snapshots/" : createsFile ? "-received" : LOG);
      case ELECTION ->
          createsFile && role == Role.FOLLOWER
              ? List.of("/raft-meta.tmp", "/raft-meta.conf")
              : List.of();
    };
  }

  void injectInto(ShimControl disk) {
    switch (effect) {
      case STALL -> disk.stall(operation, path);
      case FAIL -> disk.fail(operation, path);
    }
  }

  @Override
  public String toString() {
    return "%s %s %s %s %s".formatted(effect, phase, role, operation, path);
  }
}
