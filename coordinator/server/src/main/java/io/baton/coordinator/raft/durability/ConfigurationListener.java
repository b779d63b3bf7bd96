package io.baton.coordinator.raft.durability;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Observes the log's configuration entries on Ratis's threads. It must not block. */
public interface ConfigurationListener {
  ConfigurationListener NONE = new ConfigurationListener() {};

  /** Called before a follower appends the entry, which it may then still reject. */
  default void appending(LogEntryProto entry) {}

  /** Called before any later entry is applied. */
  default void applied(LogEntryProto entry) {}
}
