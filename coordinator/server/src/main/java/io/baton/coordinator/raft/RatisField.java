package io.baton.coordinator.raft;

import java.lang.reflect.Field;

/**
 * The private fields of Ratis that Baton uses, because Ratis has no API for them. They affect only
 * timeouts, connections and the shutdown, never what is logged or committed.
 */
public enum RatisField {
  TIMEOUTS("server.impl.RaftServerImpl", "divisionProperties"),
  FIRST_ELECTION("server.impl.RaftServerImpl", "firstElectionSinceStartup"),
  CONNECTION_FACTORY("util.PeerProxyMap", "createProxy"),
  ENTRY_CHANNEL("grpc.server.GrpcServerProtocolClient", "channel"),
  HEARTBEAT_CHANNEL("grpc.server.GrpcServerProtocolClient", "hbChannel"),
  CACHE_EVICTION("server.raftlog.segmented.SegmentedRaftLog", "cacheEviction");

  /** The remedy if {@link #set} is refused. */
  public static final String MUTATION_ADVICE =
      "start Java with --enable-final-field-mutation=ALL-UNNAMED";

  private final String className;
  private final String fieldName;

  RatisField(String className, String fieldName) {
    this.className = "org.apache.ratis." + className;
    this.fieldName = fieldName;
  }

  public <T> T get(Object owner, Class<T> type) {
    try {
      return type.cast(field().get(owner));
    } catch (IllegalAccessException e) {
      throw unsupported(e);
    }
  }

  /**
   * Replaces the value of a final field.
   *
   * @throws IllegalAccessException if the JVM forbids that, as it can from Java 26 on
   */
  public void set(Object owner, Object value) throws IllegalAccessException {
    field().set(owner, value);
  }

  Field field() {
    try {
      Field field = Class.forName(className).getDeclaredField(fieldName);
      field.setAccessible(true);
      return field;
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private IllegalStateException unsupported(Exception cause) {
    return new IllegalStateException(
        "cannot access %s.%s; this version of Ratis is not supported"
            .formatted(className, fieldName),
        cause);
  }
}
