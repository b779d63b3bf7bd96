package io.baton.jepsen.floating;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import io.baton.jepsen.cluster.SupervisorProcess;
import io.baton.jepsen.machine.Signals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Freezes a supervisor after it has computed a lifetime and before it sets the address, and resumes
 * it once the successor has the address. A debugger's breakpoint finds that moment in the
 * unmodified supervisor.
 */
final class FreezeCase {
  private static final String DEBUG_PORT = "5005";
  private static final String NETLINK = "io.baton.run.os.Netlink";

  private FreezeCase() {}

  static void run(CaseContext context, boolean asInit)
      throws IOException, InterruptedException, IllegalConnectorArgumentsException {
    Lab lab = context.lab();
    LabHost host = lab.machine(0);
    // The kernel's notifications also show an address that returns only between two probes.
    String changes = context.name() + "-changes";
    host.start(changes, "ip", "-oneline", "monitor", "address");
    BatonGroup group = context.newGroup();
    ProcessBuilder command =
        group.command(
            0, asInit ? List.of("unshare", "--pid", "--fork", "--mount-proc") : List.of());
    command
        .environment()
        .merge(
            "BATON_JAVA_OPTS",
            " -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address="
                + host.location().bindHost()
                + ":"
                + DEBUG_PORT,
            String::concat);
    SupervisorProcess member = group.start(0, command);
    lab.awaitHolder(List.of(0));
    group.start(1, group.command(1, List.of()));
    group.awaitSettled();
    ProcessHandle supervisor =
        asInit ? member.supervisor().children().findFirst().orElseThrow() : member.supervisor();

    // A shell that is already running sends the signal before the supervisor's timer expires.
    Process freezer =
        host.start("freezer", "sh", "-c", "read -r _; kill -STOP " + supervisor.pid()).process();
    VirtualMachine debugger = attach(host);
    awaitBreakpoint(debugger);
    freezer.getOutputStream().close();
    context.check(freezer.waitFor() == 0, "the supervisor exited before it could be frozen");
    lab.awaitHolder(List.of(1));
    long updates = countUpdates(host.readLog(changes));
    context.check(updates > 0, "ip monitor did not report the addresses");

    boolean wasAlive = member.isAlive();
    Signals.send("CONT", List.of(supervisor));
    try {
      debugger.dispose();
    } catch (VMDisconnectedException expected) {
      // The timer has ended the supervisor. Otherwise its thread now continues from the breakpoint.
    }
    Lab.await(
        "the supervisor to exit",
        () -> !member.isAlive() || countUpdates(host.readLog(changes)) > updates);
    // Observe the addresses for a moment after the exit.
    Thread.sleep(1000);
    context.check(
        countUpdates(host.readLog(changes)) == updates,
        "the resumed supervisor set the address again; see " + host.log(changes));
    member
        .exitCode()
        .ifPresent(
            code ->
                context
                    .log()
                    .print(
                        "  the supervisor exited with %d %s",
                        code, wasAlive ? "when it resumed" : "while it was frozen"));
    lab.awaitHolder(List.of(1));
  }

  private static long countUpdates(String changes) {
    return changes
        .lines()
        .filter(line -> !line.startsWith("Deleted"))
        .filter(
            line ->
                Stream.of(AddressFamily.values())
                    .anyMatch(family -> line.contains(family.address() + "/")))
        .count();
  }

  private static VirtualMachine attach(LabHost host)
      throws IOException, IllegalConnectorArgumentsException {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    Objects.requireNonNull(arguments.get("hostname")).setValue(host.location().harnessHost());
    Objects.requireNonNull(arguments.get("port")).setValue(DEBUG_PORT);
    return connector.attach(arguments);
  }

  private static void awaitBreakpoint(VirtualMachine debugger) throws InterruptedException {
    Method method =
        debugger.classesByName(NETLINK).stream()
            .flatMap(type -> type.methodsByName("setAddress").stream())
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException("the supervisor has no " + NETLINK + ".setAddress"));
    BreakpointRequest request =
        debugger.eventRequestManager().createBreakpointRequest(method.location());
    request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
    request.enable();
    EventSet events;
    do {
      events = debugger.eventQueue().remove(Duration.ofMinutes(1).toMillis());
      if (events == null) {
        throw new IllegalStateException("the supervisor did not renew the address");
      }
    } while (events.stream().noneMatch(BreakpointEvent.class::isInstance));
  }
}
