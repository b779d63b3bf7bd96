package io.baton.jepsen.cluster;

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
  private final ProcessLocation site;
  private final Path dataDirectory;
  private final Path log;
  private volatile ManagedChannel channel;

  CoordinatorNode(String id, ProcessLocation site, Path directory) {
    this.id = id;
    this.site = site;
    this.dataDirectory = directory.resolve(id);
    this.log = directory.resolve(id + ".log");
    this.channel = connect(site);
  }

  /**
   * Opens a channel that expects the advertised host name, because the coordinator's certificate is
   * issued for that name.
   */
  private static ManagedChannel connect(ProcessLocation site) {
    return new Dialer(Credentials.ofThisProcess())
        .open(
            NettyChannelBuilder.forAddress(site.harnessHost(), site.apiPort())
                .overrideAuthority(site.advertisedHost())
                .maxInboundMessageSize(64 << 20));
  }

  /** Reopens the channel with this process's current credentials. */
  void reconnect() {
    channel.shutdownNow();
    channel = connect(site);
  }

  String id() {
    return id;
  }

  ProcessLocation site() {
    return site;
  }

  /** Returns the API address that the other child processes use. */
  String apiAddress() {
    return site.advertisedHost() + ":" + site.apiPort();
  }

  /** Returns the API address that the harness uses. */
  String harnessAddress() {
    return site.harnessHost() + ":" + site.apiPort();
  }

  String httpAddress() {
    return site.harnessHost() + ":" + site.httpPort();
  }

  String raftAddress() {
    return site.advertisedHost() + ":" + site.raftPort();
  }

  String advertisedHttpAddress() {
    return site.advertisedHost() + ":" + site.httpPort();
  }

  /** Returns this coordinator's entry in the shared configuration file. */
  String configuration() {
    return "  - id: "
        + id
        + "\n"
        + endpoint("api", site.apiPort())
        + endpoint("http", site.httpPort())
        + endpoint("raft", site.raftPort());
  }

  private String endpoint(String name, int port) {
    return "    %s: {bind: \"%s:%d\", advertise: \"%s:%d\"}\n"
        .formatted(name, site.bindHost(), port, site.advertisedHost(), port);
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
