package io.baton.jepsen.floating;

import java.util.List;

/**
 * Runs a load balancer under {@code baton run --ip} on machines 0 and 1, in front of a web server
 * on machine 2. The client requests a page from both addresses, before and after a switchover and a
 * crash.
 */
final class BalancerCases {
  private static final int PORT = 8080;
  private static final String PAGE = "served by the backend";

  private BalancerCases() {}

  static void proxy(CaseContext context) throws InterruptedException {
    startBackend(context);
    run(context, "--", BatonGroup.BATON, "proxy", backendGroup(context), "--listen", ":" + PORT);
  }

  static void haproxy(CaseContext context) throws InterruptedException {
    String configuration =
        """
        defaults
          mode http
          timeout connect 5s
          timeout client 30s
          timeout server 30s
        listen web
          bind :::%d v4v6
          server backend %s
        """
            .formatted(PORT, startBackend(context));
    run(
        context,
        "--",
        "haproxy",
        "-db",
        "-f",
        context.lab().machine(0).write("haproxy.cfg", configuration));
  }

  private static String backendGroup(CaseContext context) {
    return context.name() + "-backend";
  }

  /** Starts the web server as the only member of its own group, and returns its address. */
  private static String startBackend(CaseContext context) {
    LabHost host = context.lab().machine(2);
    host.write("index.html", PAGE);
    String address = host.location().bindHost() + ":" + PORT;
    new BatonGroup(context.lab(), context.cluster(), backendGroup(context))
        .start(
            2,
            BatonGroup.batonRun(
                host,
                context.cluster(),
                List.of(),
                backendGroup(context),
                List.of(
                    "--address",
                    address,
                    "--",
                    "python3",
                    "-m",
                    "http.server",
                    "--directory",
                    host.directory().toString(),
                    Integer.toString(PORT))));
    return address;
  }

  private static void run(CaseContext context, String... command) throws InterruptedException {
    BatonGroup group = context.startPair(List.of(), command);
    int holder = group.awaitSettled();
    awaitPage(context.lab(), holder);
    group.switchover(holder, 1 - holder);
    awaitPage(context.lab(), 1 - holder);
    group.member(1 - holder).killNode();
    awaitPage(context.lab(), holder);
  }

  private static void awaitPage(Lab lab, int holder) throws InterruptedException {
    lab.awaitHolder(List.of(holder));
    for (AddressFamily family : AddressFamily.values()) {
      Lab.await(
          "the page at " + family.url(PORT),
          () ->
              lab.client()
                  .run(
                      "curl --silent --globoff --noproxy '*' --max-time 2 '%s' || true"
                          .formatted(family.url(PORT)))
                  .equals(PAGE));
    }
  }
}
