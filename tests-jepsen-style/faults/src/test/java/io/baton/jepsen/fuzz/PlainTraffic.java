package io.baton.jepsen.fuzz;

import java.util.List;

/** Sends the given number of messages to each port of a cluster without TLS. */
record PlainTraffic(FuzzCampaign campaign, long messages) implements Traffic {
  @Override
  public String memberCredentials() {
    return "";
  }

  @Override
  public void http(String name, int port, String... pages) throws InterruptedException {
    campaign.run(List.of(RawPort.http(name, PortClient.PLAIN, port, pages)), messages, CALLERS);
  }

  @Override
  public void grpc(String name, int port, String method, Methods methods) throws Exception {
    try (GrpcPort grpc = new GrpcPort(name, port, PortClient.PLAIN)) {
      campaign.run(grpc.withRawBytes(methods.of(grpc), method), messages, CALLERS);
    }
  }

  @Override
  public void raft(String name, int port, String method) throws Exception {
    grpc(name, port, method, grpc -> grpc.ratisMethods(false));
  }

  @Override
  public void api(String name, int port, String method, Methods methods) throws Exception {
    grpc(name, port, method, methods);
  }
}
