package io.baton.agent.internal.port;

import io.baton.agent.InvalidSettingException;
import io.baton.agent.internal.settings.SettingRules;
import io.baton.tls.Credentials;
import io.baton.tls.HostPort;
import io.baton.tls.TrialHandshake;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Completes and checks the peer port of a member that is to survive outages. Peers connect only
 * once the coordinators are gone, so a mistake must fail the start instead.
 *
 * @param machineName this machine's host name
 * @param endpoints the coordinators' addresses
 */
public record OutagePeerPort(Credentials credentials, String machineName, List<String> endpoints) {
  /** The port on which a member listens for its peers, unless it is given another. */
  public static final int DEFAULT_PORT = 7090;

  private static final String SETTING = "surviveOutages";

  /** Returns the port's settings. Either address may be empty. */
  public PeerSettings complete(String bind, String address, boolean insecure) {
    Stream.of(bind, address)
        .filter(each -> !each.isEmpty())
        .forEach(each -> SettingRules.bind("peers", each));
    String given = address.isEmpty() ? bind : address;
    HostPort requested =
        given.isEmpty() ? new HostPort("0.0.0.0", DEFAULT_PORT) : HostPort.parse(given);
    List<String> certified = certifiedHosts();
    boolean isOnlyBind = address.isEmpty() || address.equals(bind);
    HostPort advertised =
        isOnlyBind && PeerHosts.isWildcardAddress(requested.host())
            ? new HostPort(ownHost(certified), requested.port())
            : requested;
    String listenOn = bind.isEmpty() ? "0.0.0.0:" + requested.port() : bind;

    requireReachable(HostPort.parse(listenOn), advertised);
    if (credentials.isSecure() && TrialHandshake.lacksHost(credentials.keys(), advertised.host())) {
      throw new InvalidSettingException(
          SETTING,
          "peers would reject this member at %s, because its certificate is only for %s; issue it with that host too"
              .formatted(advertised, String.join(", ", certified)));
    }
    return new PeerSettings(listenOn, advertised.toString(), insecure);
  }

  private List<String> certifiedHosts() {
    if (!credentials.isSecure()) {
      return List.of();
    }
    List<String> hosts =
        credentials.canServe() ? PeerHosts.servedBy(credentials.keys().chain().get(0)) : List.of();
    if (hosts.isEmpty()) {
      throw new InvalidSettingException(
          SETTING,
          "the credentials cannot serve the peer port, which needs a server certificate for this"
              + " machine; issue one with: baton bundle service GROUP --survive-outages --host"
              + " HOSTS, or: baton certs issue NAME --host HOSTS");
    }
    return hosts;
  }

  private String ownHost(List<String> certified) {
    Optional<String> own =
        credentials.isSecure()
            ? PeerHosts.ofThisMachine(certified, machineName)
            : Optional.of(machineName).filter(name -> !name.isEmpty());
    return own.orElseThrow(() ->
        new InvalidSettingException(
            SETTING,
            "cannot tell at which of the certified hosts %s peers reach this machine, '%s'; issue the certificate with its name, or set the advertised peer address"
                .formatted(certified, machineName)));
  }

  /** Loopback is allowed if the whole cluster is on this machine, as in development. */
  private void requireReachable(HostPort bind, HostPort advertised) {
    boolean isOneMachine =
        endpoints.stream().allMatch(each -> PeerHosts.isLoopback(HostPort.parse(each).host()));
    boolean usesLoopback =
        PeerHosts.isLoopback(advertised.host())
            || (PeerHosts.isLoopback(bind.host()) && bind.port() == advertised.port());
    if (PeerHosts.isWildcardAddress(advertised.host()) || (usesLoopback && !isOneMachine)) {
      throw new InvalidSettingException(
          SETTING,
          "peers on other machines cannot reach a member that listens on %s and advertises %s; use this machine's name or IP address"
              .formatted(bind, advertised));
    }
  }
}
