package io.baton.agent.internal.runtime;

import io.baton.agent.InvalidSettingException;
import io.baton.agent.internal.identity.HostName;
import io.baton.agent.internal.identity.MemberIds;
import io.baton.agent.internal.port.OutagePeerPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state directory of a member that {@linkplain io.baton.agent.AgentBuilder#surviveOutages
 * survives outages} and has been given none. Its name has the host and the peer port, which no two
 * running members share.
 */
public final class DefaultStateDirectory {
  private DefaultStateDirectory() {}

  /**
   * Returns the directory, without creating it.
   *
   * @param peerAddress the {@code host:port} that the member listens on or else advertises, or an
   *     empty string for the default port
   */
  public static Path of(String peerAddress) {
    String stateHome = System.getenv().getOrDefault("XDG_STATE_HOME", "");
    Path parent =
        stateHome.isEmpty()
            ? Path.of(System.getProperty("user.home", ""), ".local", "state")
            : Path.of(stateHome);
    String port =
        peerAddress.isEmpty()
            ? String.valueOf(OutagePeerPort.DEFAULT_PORT)
            : MemberIds.normalize(peerAddress.substring(peerAddress.lastIndexOf(':') + 1));
    return parent
        .resolve("baton")
        .resolve(MemberIds.normalize(HostName.ofThisMachine()) + "-" + port);
  }

  /**
   * Creates and returns {@linkplain #of the directory}.
   *
   * @throws InvalidSettingException if the user has no writable home directory
   */
  public static Path create(String peerAddress) {
    Path directory = of(peerAddress);
    String reason = "the user has no home directory";
    if (directory.isAbsolute()) {
      try {
        return Files.createDirectories(directory);
      } catch (IOException e) {
        reason = e.toString();
      }
    }
    throw new InvalidSettingException(
        "surviveOutages",
        "cannot create the default state directory %s (%s); set a state directory"
            .formatted(directory, reason));
  }
}
