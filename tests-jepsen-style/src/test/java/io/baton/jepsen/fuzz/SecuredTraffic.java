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
  private static final int CALLS_A_HANDSHAKE = 20;

  private final Campaign campaign;
  private final long messages;
  private final Path directory;
  private final List<Visitor> strangers = new ArrayList<>();
  private final Visitor member;
  private final Visitor operator;
  private final Visitor coordinator;

  /**
   * Creates traffic that sends the given number of messages of each inexpensive kind, using the
   * credentials under the given directory.
   */
  SecuredTraffic(Campaign campaign, long messages, Path directory) throws SSLException {
    this.campaign = campaign;
    this.messages = messages;
    this.directory = directory;
    for (String name : List.of("anonymous", "foreign", "role-less")) {
      strangers.add(visitor(name));
    }
    member = visitor("member");
    operator = visitor("token");
    coordinator = visitor("coordinator");
  }

  private Visitor visitor(String name) throws SSLException {
    return Visitor.of(directory.resolve(name));
  }

  @Override
  public String memberCredentials() {
    return directory.resolve(member.name()).toString();
  }

  @Override
  public void http(String name, int port, String... pages) throws InterruptedException {
    send(RawPort.http(row(name, Visitor.PLAIN), Visitor.PLAIN, port, pages), messages);
    hellos(name, port);
    for (Visitor visitor : strangersAnd(member)) {
      send(RawPort.http(row(name, visitor), visitor, port, pages), handshakes());
    }
  }

  @Override
  public void grpc(String name, int port, String method, Methods methods) throws Exception {
    send(RawPort.grpc(row(name, Visitor.PLAIN), Visitor.PLAIN, port, method), messages);
    hellos(name, port);
    for (Visitor visitor : strangersAnd(member)) {
      calls(name, port, method, methods, visitor);
    }
  }

  @Override
  public void raft(String name, int port, String method) throws Exception {
    send(RawPort.grpc(row(name, Visitor.PLAIN), Visitor.PLAIN, port, method), messages);
    hellos(name, port);
    for (Visitor visitor : strangersAnd(member)) {
      try (GrpcPort grpc = new GrpcPort(row(name, visitor), port, visitor)) {
        campaign.run(grpc.methodsOfRatis(true), handshakes(), CALLERS);
      }
    }
    calls(name, port, method, grpc -> grpc.methodsOfRatis(false), coordinator);
  }

  @Override
  public void api(String name, int port, String method, Methods methods) throws Exception {
    grpc(name, port, method, methods);
    calls(name, port, method, methods, operator);
    try (GrpcPort grpc = new GrpcPort(name + ", mutated tokens", port, strangers.get(0))) {
      send(grpc.tokens(SecuredCluster.TOKEN), messages);
    }
    for (Visitor visitor : strangersAnd(operator)) {
      try (GrpcPort grpc = new GrpcPort(name, port, visitor)) {
        boolean served = grpc.listsGroups();
        if (served != visitor.equals(operator)) {
          throw new IllegalStateException(
              row(name, visitor)
                  + (served
                      ? ": access is granted after fuzzing, but should be denied"
                      : ": access is denied after fuzzing, but should be granted"));
        }
      }
    }
  }

  private void calls(String name, int port, String method, Methods methods, Visitor visitor)
      throws Exception {
    String row = row(name, visitor);
    try (GrpcPort grpc = new GrpcPort(row, port, visitor)) {
      campaign.run(
          methods.of(grpc).stream().map(target -> target.withShare(1)).toList(), messages, CALLERS);
    }
    send(RawPort.grpc(row + ", raw", visitor, port, method), handshakes());
  }

  private void hellos(String name, int port) throws InterruptedException {
    send(RawPort.hellos(name + ", ClientHello", port), messages);
  }

  private void send(FuzzTarget target, long count) throws InterruptedException {
    campaign.run(List.of(target), count, CALLERS);
  }

  private long handshakes() {
    return messages / CALLS_A_HANDSHAKE + 2;
  }

  private List<Visitor> strangersAnd(Visitor known) {
    List<Visitor> all = new ArrayList<>(strangers);
    all.add(known);
    return all;
  }

  private static String row(String port, Visitor visitor) {
    return port + ", " + visitor.name();
  }
}
