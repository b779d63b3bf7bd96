package io.baton.jepsen.uptime;

import io.baton.jepsen.machine.ProcessLocation;
import io.baton.jepsen.net.CoordinatorPort;
import io.baton.jepsen.net.FaultRepair;
import io.baton.jepsen.net.TestNetwork;
import java.nio.file.Path;
import java.util.Optional;

/** A network that enters its faults into an {@link ImpairmentLog}, each until it is repaired. */
public record RecordingNetwork(TestNetwork network, ImpairmentLog log) implements TestNetwork {
  @Override
  public FaultRepair cut(String from, String to) {
    return log.until(Impairment.CUT.of(from, to), network.cut(from, to));
  }

  @Override
  public FaultRepair cutPort(String from, String to, CoordinatorPort port) {
    Impairment effect =
        switch (port) {
          case API -> Impairment.API_BLOCKED;
          case RAFT -> Impairment.RAFT_BLOCKED;
        };
    return log.until(effect.of(from, to), network.cutPort(from, to, port));
  }

  @Override
  public FaultRepair slow(String host) {
    return log.until(Impairment.LOSSY.of(host), network.slow(host));
  }

  @Override
  public FaultRepair dropPackets(String host, int percent) {
    return log.until(Impairment.LOSSY.of(host), network.dropPackets(host, percent));
  }

  @Override
  public FaultRepair reset(String host) {
    return log.until(Impairment.LOSSY.of(host), network.reset(host));
  }

  @Override
  public FaultRepair silence(String host) {
    return log.until(Impairment.STALLING.of(host), network.silence(host));
  }

  @Override
  public String kind() {
    return network.kind();
  }

  @Override
  public ProcessLocation coordinator(String host) {
    return network.coordinator(host);
  }

  @Override
  public ProcessLocation agent(String host) {
    return network.agent(host);
  }

  @Override
  public Optional<Path> namespaceOf(String host) {
    return network.namespaceOf(host);
  }

  @Override
  public void remove(String host) {
    network.remove(host);
  }

  @Override
  public String harnessHost() {
    return network.harnessHost();
  }

  @Override
  public void heal() {
    network.heal();
  }

  @Override
  public void close() {
    network.close();
  }
}
