package io.baton.jepsen.net;

import io.baton.testing.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An established TCP connection over IPv4, as one of its ends sees it. */
public record TcpConnection(int localPort, String remoteAddress, int remotePort) {
  private static final Pattern ENDS = Pattern.compile(":(\\d+) +(?:\\[::ffff:)?([\\d.]+)]?:(\\d+)");

  /** Lists the connections of the network namespace that the command prefix enters. */
  public static List<TcpConnection> list(List<String> prefix) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of("ss", "-Htn", "state", "established"));
    return parse(Programs.run(Path.of("/"), command));
  }

  /** Lists the connections of this process. */
  public static List<TcpConnection> ofThisProcess() {
    String owner = "pid=" + ProcessHandle.current().pid() + ",";
    return Programs.run(Path.of("/"), List.of("ss", "-Htnp", "state", "established"))
        .lines()
        .filter(line -> line.contains(owner))
        .flatMap(line -> parse(line).stream())
        .toList();
  }

  private static List<TcpConnection> parse(String output) {
    return ENDS.matcher(output)
        .results()
        .map(ends ->
            new TcpConnection(
                Integer.parseInt(ends.group(1)), ends.group(2), Integer.parseInt(ends.group(3))))
        .toList();
  }

  /** Returns the iptables rules that drop the connection's packets in both directions. */
  public List<List<String>> dropRules() {
    return Stream.of(
            "INPUT -p tcp -s %s --sport %d --dport %d -j DROP",
            "OUTPUT -p tcp -d %s --dport %d --sport %d -j DROP")
        .map(rule -> List.of(rule.formatted(remoteAddress, remotePort, localPort).split(" ")))
        .toList();
  }
}
