package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.MavenJars;
import io.baton.testing.Need;
import java.util.List;

/** An Artemis broker for anonymous clients, which needs {@link Need#ARTEMIS}. */
public final class Artemis extends Server {
  /** By default, the broker would block producers if the disk is 90% full. */
  private static final String SETTINGS =
      """
      <configuration xmlns="urn:activemq">
        <core xmlns="urn:activemq:core">
          <security-enabled>false</security-enabled>
          <journal-type>NIO</journal-type>
          <max-disk-usage>-1</max-disk-usage>
          <acceptors><acceptor name="core">%s</acceptor></acceptors>
        </core>
      </configuration>
      """;

  /** Creates a broker that is not running yet. */
  public Artemis(Machine machine) {
    super(machine, "artemis");
    machine.write(directory() + "/etc/broker.xml", SETTINGS.formatted(url()));
  }

  /** Returns the URL for a connection factory. */
  public String url() {
    return "tcp://" + address();
  }

  @Override
  public List<String> command() {
    List<String> broker =
        java(
            MavenJars.ARTEMIS,
            "-Dorg.slf4j.simpleLogger.log.org.apache.activemq.audit=off",
            "org.apache.activemq.artemis.core.server.embedded.Main",
            directory().toString());
    return concat(List.of("env", "-C", directory().toString()), broker.toArray(String[]::new));
  }

  @Override
  public boolean responds() {
    return log().contains("AMQ221007");
  }
}
