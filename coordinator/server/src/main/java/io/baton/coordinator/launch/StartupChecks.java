package io.baton.coordinator.launch;

import io.baton.coordinator.backup.BackupDirectory;
import io.baton.coordinator.config.CoordinatorEntry;
import io.baton.coordinator.config.ListenerAddress;
import io.baton.coordinator.config.ServerConfig;
import io.baton.coordinator.disk.DataDirectory;
import io.baton.coordinator.disk.DirectoryOwner;
import io.baton.coordinator.security.TrustSettings;
import io.baton.tls.HostPort;
import io.baton.tls.TrialHandshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds settings that are valid, but do not work on this machine. It refuses them only if they
 * would keep a new coordinator from ever joining its peers. A coordinator that has joined may have
 * worked with them, for example as the only one that is left, so it gets a warning.
 */
public final class StartupChecks {
  private final ServerConfig config;
  private final Resolver resolver;
  private final List<String> warnings = new ArrayList<>();

  /** Looks up a host name. */
  public interface Resolver {
    InetAddress resolve(String host) throws IOException;
  }

  private StartupChecks(ServerConfig config, Resolver resolver) {
    this.config = config;
    this.resolver = resolver;
  }

  /**
   * Checks the addresses and the certificate, and returns the warnings.
   *
   * @throws IOException if the configuration cannot work; the message gives the cause
   */
  public static List<String> checkAddresses(
      ServerConfig config, TrustSettings trust, Resolver resolver) throws IOException {
    StartupChecks checks = new StartupChecks(config, resolver);
    CoordinatorEntry own = config.localEntry();
    checks.checkLoopback("api", own.api(), true);
    checks.checkLoopback("raft", own.raft(), true);
    checks.checkLoopback("http", own.http(), false);
    if (trust.credentials().canServe()) {
      checks.checkCertificate(trust, own.api().advertise().host());
    }
    return checks.warnings;
  }

  private void report(String problem, boolean preventsJoining) throws IOException {
    if (preventsJoining
        && config.coordinators().size() > 1
        && !DataDirectory.mayHaveJoined(config.node().dataDir())) {
      throw new IOException(problem);
    }
    warnings.add(problem);
  }

  /** An explicit bind address is left alone, because a proxy may forward to it. */
  private void checkLoopback(String port, ListenerAddress address, boolean usedByPeers)
      throws IOException {
    HostPort bind = address.bind();
    if (bind.isLoopback()
        || !bind.equals(address.advertise())
        || config.coordinators().size() == 1) {
      return;
    }
    Optional<InetAddress> loopback = resolve(bind.host()).filter(InetAddress::isLoopbackAddress);
    Optional<CoordinatorEntry> remote = loopback.flatMap(any -> remotePeer());
    if (loopback.isPresent() && remote.isPresent()) {
      report(
          ("coordinators.%s: %s resolves to the loopback address %s on this machine, where coordinator %s and other"
                  + " machines cannot reach it; map the name to this machine's network address in /etc/hosts, or write"
                  + " %s: {bind: \"0.0.0.0:%d\", advertise: \"%s\"}")
              .formatted(
                  port,
                  bind.host(),
                  loopback.get().getHostAddress(),
                  remote.get().id(),
                  port,
                  bind.port(),
                  bind),
          usedByPeers);
    }
  }

  private Optional<CoordinatorEntry> remotePeer() {
    return config.coordinators().stream()
        .filter(peer -> !peer.id().equals(config.node().id()))
        .filter(peer ->
            resolve(peer.api().advertise().host()).filter(StartupChecks::isRemote).isPresent())
        .findFirst();
  }

  private static boolean isRemote(InetAddress address) {
    try {
      return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) == null;
    } catch (IOException unknown) {
      return false;
    }
  }

  private Optional<InetAddress> resolve(String host) {
    try {
      return Optional.of(resolver.resolve(host));
    } catch (IOException notYetKnown) {
      return Optional.empty();
    }
  }

  private void checkCertificate(TrustSettings trust, String host) throws IOException {
    if (TrialHandshake.lacksHost(trust.credentials().keys(), host)) {
      report(
          ("tls.cert: the certificate is not valid for the advertised address %s, so clients and other coordinators"
                  + " reject it; issue it again with --host %s")
              .formatted(host, host),
          trust.requiresAuthentication());
    }
  }

  /** Returns a warning if the coordinator's user could not write the scheduled backups. */
  public static Optional<String> checkBackupDirectory(ServerConfig config) throws IOException {
    Path directory = config.backup().directory();
    if (directory.startsWith(config.node().dataDir())) {
      // It may not exist yet, because systemd creates the data directory at the first start.
      return Optional.empty();
    }
    Optional<PosixFileAttributes> user = DirectoryOwner.of(config.node().dataDir()).otherUser();
    return (user.isPresent()
            ? BackupDirectory.obstacle(directory, user.get())
            : BackupDirectory.obstacle(directory))
        .map(cause -> "backup.dir: no backup will be written, because " + cause);
  }
}
