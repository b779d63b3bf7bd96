package io.baton.coordinator.service;

import io.baton.coordinator.state.model.CoordinatorInfo;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * What a coordinator can find out about its own surroundings, for {@code baton doctor}. Any thread
 * may call it and nothing blocks; what it returns completes within seconds, and never fails.
 */
public interface Diagnostics {
  /** Tries the disk of the data directory. */
  CompletableFuture<Disk> disk();

  /**
   * Tries the ways to the others.
   *
   * @param coordinators those of the state; none: those that the configuration lists
   */
  CompletableFuture<List<Way>> ways(List<CoordinatorInfo> coordinators);

  /** What it runs with now. */
  Setup setup();

  /**
   * How a disk did.
   *
   * @param fsyncMicros of each write; empty, and no failure: they have not ended in time
   * @param failure empty: none
   */
  record Disk(List<Long> fsyncMicros, String failure, OptionalLong freeBytes) {
    /** Of writes that have not ended. */
    public static final Disk STALLED = new Disk(List.of(), "", OptionalLong.empty());

    public Disk {
      fsyncMicros = List.copyOf(fsyncMicros);
    }
  }

  /** How another coordinator's ports did; a failure is empty where there was none. */
  record Way(
      String id,
      String apiAddress,
      String apiFailure,
      long roundTripMicros,
      String raftAddress,
      String raftFailure) {}

  /**
   * Settings that matter beyond this coordinator.
   *
   * @param tlsMode as it is configured; empty without a certificate
   * @param exposed whether other machines are served without a proof of who they are
   */
  record Setup(
      long electionMinMillis,
      long electionMaxMillis,
      long watermarkBytes,
      String tlsMode,
      boolean exposed,
      List<X509Certificate> certificates,
      List<X509Certificate> authorities) {
    public Setup {
      certificates = List.copyOf(certificates);
      authorities = List.copyOf(authorities);
    }
  }
}
