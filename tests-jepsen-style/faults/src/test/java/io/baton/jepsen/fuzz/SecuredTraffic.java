package io.baton.jepsen.fuzz;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Sends traffic to the ports of a {@link SecuredCluster}: plaintext, almost valid handshakes, and
 * messages over TLS from each kind of client. No API client is an admin, because an admin could
 * disable access control.
 */
final class SecuredTraffic implements Traffic {
  /** The cost of a message that needs its own handshake, measured in ordinary calls. */
  private static final int CALLS_PER_HANDSHAKE = 20;

  private final FuzzCampaign campaign;
  private final long messages;
  private final Path directory;
  private final List<PortClient> unauthorized = new ArrayList<>();
  private final PortClient member;
  private final PortClient operator;
  private final PortClient coordinator;

  /**
   * Creates traffic that sends the given number of messages of each inexpensive kind, using the
   * credentials under the given directory.
   */
  SecuredTraffic(FuzzCampaign campaign, long messages, Path directory) throws SSLException {
    this.campaign = campaign;
    this.messages = messages;
    this.directory = directory;
    for (String name : List.of("anonymous", "foreign", "role-less")) {
      unauthorized.add(client(name));
    }
    member = client("member");
    operator = client("token");
    coordinator = client("coordinator");
  }

  private PortClient client(String name) throws SSLException {
    return PortClient.of(directory.resolve(name));
  }

  @Override
  public String memberCredentials() {
    return directory.resolve(member.name()).toString();
  }

  @Override
  public void http(String name, int port, String... pages) throws InterruptedException {
    send(RawPort.http(label(name, PortClient.PLAIN), PortClient.PLAIN, port, pages), messages);
    sendClientHellos(name, port);
    for (PortClient client : unauthorizedAnd(member)) {
      send(RawPort.http(label(name, client), client, port, pages), handshakeCount());
    }
  }

  @Override
  public void grpc(String name, int port, String method, Methods methods) throws Exception {
    send(RawPort.grpc(label(name, PortClient.PLAIN), PortClient.PLAIN, port, method), messages);
    sendClientHellos(name, port);
    for (PortClient client : unauthorizedAnd(member)) {
      sendCalls(name, port, method, methods, client);
    }
  }

  @Override
  public void raft(String name, int port, String method) throws Exception {
    send(RawPort.grpc(label(name, PortClient.PLAIN), PortClient.PLAIN, port, method), messages);
    sendClientHellos(name, port);
    for (PortClient client : unauthorizedAnd(member)) {
      try (GrpcPort grpc = new GrpcPort(label(name, client), port, client)) {
        campaign.run(grpc.ratisMethods(true), handshakeCount(), CALLERS);
      }
    }
    sendCalls(name, port, method, grpc -> grpc.ratisMethods(false), coordinator);
  }

  @Override
  public void api(String name, int port, String method, Methods methods) throws Exception {
    grpc(name, port, method, methods);
    sendCalls(name, port, method, methods, operator);
    try (GrpcPort grpc = new GrpcPort(name + ", mutated tokens", port, unauthorized.get(0))) {
      send(grpc.tokens(SecuredCluster.TOKEN), messages);
    }
    for (PortClient client : unauthorizedAnd(operator)) {
      try (GrpcPort grpc = new GrpcPort(name, port, client)) {
        boolean served = grpc.canListGroups();
        if (served != client.equals(operator)) {
          throw new IllegalStateException(
              label(name, client)
                  + (served
                      ? ": access is granted after fuzzing, but should be denied"
                      : ": access is denied after fuzzing, but should be granted"));
        }
      }
    }
  }

  private void sendCalls(String name, int port, String method, Methods methods, PortClient client)
      throws Exception {
    String label = label(name, client);
    try (GrpcPort grpc = new GrpcPort(label, port, client)) {
      campaign.run(
          methods.of(grpc).stream().map(target -> target.withWeight(1)).toList(),
          messages,
          CALLERS);
    }
    send(RawPort.grpc(label + ", raw", client, port, method), handshakeCount());
  }

  private void sendClientHellos(String name, int port) throws InterruptedException {
    send(RawPort.clientHellos(name + ", ClientHello", port), messages);
  }

  private void send(FuzzTarget target, long count) throws InterruptedException {
    campaign.run(List.of(target), count, CALLERS);
  }

  private long handshakeCount() {
    return messages / CALLS_PER_HANDSHAKE + 2;
  }

  private List<PortClient> unauthorizedAnd(PortClient authorized) {
    List<PortClient> all = new ArrayList<>(unauthorized);
    all.add(authorized);
    return all;
  }

  private static String label(String port, PortClient client) {
    return port + ", " + client.name();
  }
}
