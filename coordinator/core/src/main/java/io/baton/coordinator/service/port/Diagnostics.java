package io.baton.coordinator.service.port;

import io.baton.coordinator.state.model.CoordinatorInfo;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Measures a coordinator's environment for {@code baton doctor}. Any thread may call it, and no
 * method blocks. The returned futures complete within seconds, and never exceptionally.
 */
public interface Diagnostics {
  /** Tests the disk that holds the data directory. */
  CompletableFuture<Disk> probeDisk();

  /**
   * Tests the connections to the other coordinators.
   *
   * @param coordinators the coordinators that are registered in the state; if the list is empty,
   *     those in the configuration are tested
   */
  CompletableFuture<List<PeerProbe>> probePeers(List<CoordinatorInfo> coordinators);

  /** Returns the settings that this coordinator is currently running with. */
  Setup setup();

  /**
   * The result of a disk test.
   *
   * @param fsyncMicros the duration of each test write; if the list is empty and there is no
   *     failure, the writes timed out
   * @param failure the error message, or an empty string if there was no error
   */
  record Disk(List<Long> fsyncMicros, String failure, OptionalLong freeBytes) {
    /** The result of a test whose writes timed out. */
    public static final Disk STALLED = new Disk(List.of(), "", OptionalLong.empty());

    public Disk {
      fsyncMicros = List.copyOf(fsyncMicros);
    }
  }

  /**
   * The result of testing another coordinator's API and Raft ports. A failure is an empty string if
   * that port's test succeeded.
   */
  record PeerProbe(
      String id,
      String apiAddress,
      String apiFailure,
      long roundTripMicros,
      String raftAddress,
      String raftFailure) {}

  /**
   * The settings of this coordinator that affect the rest of the cluster.
   *
   * @param tlsMode the configured TLS mode, or an empty string if there is no certificate
   * @param exposed whether clients on other machines are served without authentication
   */
  record Setup(
      long electionMinMillis,
      long electionMaxMillis,
      long watermarkBytes,
      String tlsMode,
      boolean exposed,
      boolean development,
      List<X509Certificate> certificates,
      List<X509Certificate> authorities) {
    public Setup {
      certificates = List.copyOf(certificates);
      authorities = List.copyOf(authorities);
    }
  }
}
