package io.baton.jepsen.net;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.testing.FreePorts;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A network whose hosts share the loopback interface. It rejects all network faults. */
public final class LoopbackNetwork implements TestNetwork {
  private final Map<String, ProcessLocation> hosts = new ConcurrentHashMap<>();

  @Override
  public String kind() {
    return "the loopback interface";
  }

  @Override
  public ProcessLocation coordinator(String host) {
    return hosts.computeIfAbsent(host, name -> ProcessLocation.loopback(FreePorts.free(3)));
  }

  @Override
  public ProcessLocation agent(String host) {
    return coordinator(host);
  }

  @Override
  public void remove(String host) {
    hosts.remove(host);
  }

  @Override
  public String harnessHost() {
    return "127.0.0.1";
  }

  @Override
  public FaultRepair cut(String from, String to) {
    throw needsNamespaces();
  }

  @Override
  public FaultRepair slow(String host) {
    throw needsNamespaces();
  }

  @Override
  public FaultRepair dropPackets(String host, int percent) {
    throw needsNamespaces();
  }

  @Override
  public FaultRepair reset(String host) {
    throw needsNamespaces();
  }

  private static IllegalStateException needsNamespaces() {
    return new IllegalStateException("network faults need @Requires(Need.NAMESPACES)");
  }

  @Override
  public void heal() {}

  @Override
  public void close() {}
}
