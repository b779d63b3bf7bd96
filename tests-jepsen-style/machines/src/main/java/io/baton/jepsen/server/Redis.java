package io.baton.jepsen.server;

import io.baton.jepsen.machine.Machine;
import io.baton.testing.Need;
import java.nio.file.Path;
import java.util.List;

/**
 * Redis, which needs {@link Need#REDIS}. The system property {@code redis.server} selects another
 * program, such as valkey-server.
 */
public final class Redis extends Server {
  /** The server's program. */
  public static final String PROGRAM = System.getProperty("redis.server", "redis-server");

  /** Creates a server that is not running yet, with additional lines for redis.conf. */
  public Redis(Machine machine, String... settings) {
    super(machine, "redis");
    configure("bind " + machine.address(), "port " + port(), "dir \"" + directory() + "\"");
    configure("protected-mode no", "repl-diskless-sync-delay 0");
    configure(settings);
  }

  /** Appends lines to redis.conf, which take effect at the next start. */
  public Redis configure(String... settings) {
    append("redis.conf", settings);
    return this;
  }

  /** Returns the configuration file. */
  public Path configuration() {
    return directory().resolve("redis.conf");
  }

  @Override
  public List<String> command() {
    return List.of(PROGRAM, configuration().toString());
  }

  /** Runs redis-cli with these options and words, and returns the reply or the error. */
  public String cli(String... arguments) {
    String program = PROGRAM.replaceFirst("-server$", "-cli");
    List<String> client = List.of(program, "-h", machine().address(), "-p", "" + port());
    return machine().tryRun(concat(client, arguments)).output();
  }

  @Override
  public boolean responds() {
    return cli("PING").matches("(?s)PONG|NOAUTH.*");
  }
}
