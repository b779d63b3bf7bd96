package io.baton.jepsen.cluster;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.tls.Credentials;
import io.baton.tls.Dialer;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;

/**
 * One coordinator of a {@link LocalCluster}: its addresses, its files, and the harness's channel to
 * it.
 */
final class CoordinatorNode implements AutoCloseable {
  private final String id;
  private final ProcessLocation location;
  private final Path dataDirectory;
  private final Path log;
  private volatile ManagedChannel channel;

  CoordinatorNode(String id, ProcessLocation location, Path directory) {
    this.id = id;
    this.location = location;
    this.dataDirectory = directory.resolve(id);
    this.log = directory.resolve(id + ".log");
    this.channel = connect(location);
  }

  /**
   * Opens a channel that expects the advertised host name, because the coordinator's certificate is
   * issued for that name.
   */
  private static ManagedChannel connect(ProcessLocation location) {
    return new Dialer(Credentials.ofThisProcess())
        .open(
            NettyChannelBuilder.forAddress(location.harnessHost(), location.apiPort())
                .overrideAuthority(location.advertisedHost())
                .maxInboundMessageSize(64 << 20));
  }

  /** Reopens the channel with this process's current credentials. */
  void reconnect() {
    channel.shutdownNow();
    channel = connect(location);
  }

  String id() {
    return id;
  }

  ProcessLocation location() {
    return location;
  }

  /** Returns the API address that the other child processes use. */
  String apiAddress() {
    return location.advertisedHost() + ":" + location.apiPort();
  }

  /** Returns the API address that the harness uses. */
  String harnessAddress() {
    return location.harnessHost() + ":" + location.apiPort();
  }

  String httpAddress() {
    return location.harnessHost() + ":" + location.httpPort();
  }

  String raftAddress() {
    return location.advertisedHost() + ":" + location.raftPort();
  }

  String advertisedHttpAddress() {
    return location.advertisedHost() + ":" + location.httpPort();
  }

  /** Returns this coordinator's entry in the shared configuration file. */
  String configuration() {
    return "  - id: "
        + id
        + "\n"
        + endpoint("api", location.apiPort())
        + endpoint("http", location.httpPort())
        + endpoint("raft", location.raftPort());
  }

  private String endpoint(String name, int port) {
    return "    %s: {bind: \"%s:%d\", advertise: \"%s:%d\"}\n"
        .formatted(name, location.bindHost(), port, location.advertisedHost(), port);
  }

  Path dataDirectory() {
    return dataDirectory;
  }

  Path log() {
    return log;
  }

  /** Returns the channel after resetting its backoff, so that it reconnects immediately. */
  ManagedChannel channel() {
    channel.resetConnectBackoff();
    return channel;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
