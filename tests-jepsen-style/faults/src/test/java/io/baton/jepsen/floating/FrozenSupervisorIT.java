package io.baton.jepsen.floating;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.machine.Signals;
import io.baton.jepsen.testbed.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Freezes a supervisor after it has computed a lifetime and before it sets the address, and resumes
 * it once the successor has the address. A debugger's breakpoint finds that moment in the
 * unmodified supervisor.
 */
final class FrozenSupervisorIT extends AddressTestBase {
  private static final String DEBUG_PORT = "5005";
  private static final String NETLINK = "io.baton.run.os.Netlink";

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResumedSupervisorDoesNotSetTheAddressAgain(boolean asInit) throws Exception {
    Machine host = network.machine(0);
    // The kernel's notifications also show an address that returns only between two probes.
    host.start("changes", List.of("ip", "-oneline", "monitor", "address"));
    BatonGroup group = newGroup(List.of());
    String debug = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=";
    Member builder =
        group
            .builder(0)
            .options(BatonGroup.addressOptions("eth0"))
            .variable("BATON_JAVA_OPTS", debug + host.address() + ":" + DEBUG_PORT);
    if (asInit) {
      builder.launchedBy(List.of("unshare", "--pid", "--fork", "--mount-proc"));
    }
    SupervisorProcess member = group.start(0, builder);
    network.awaitHolder(List.of(0));
    group.start(1, group.builder(1).options(BatonGroup.addressOptions("eth0")));
    group.awaitSettled();
    ProcessHandle supervisor =
        asInit ? member.supervisor().children().findFirst().orElseThrow() : member.supervisor();

    // A shell that is already running sends the signal before the supervisor's timer expires.
    Process freezer =
        new ProcessBuilder("sh", "-c", "read -r _; kill -STOP " + supervisor.pid()).start();
    VirtualMachine debugger = attach(host);
    awaitBreakpoint(debugger);
    freezer.getOutputStream().close();
    assertThat(freezer.waitFor()).as("the exit code of kill").isZero();
    network.awaitHolder(List.of(1));
    long updates = countUpdates(host.readLog("changes"));
    assertThat(updates).as("the updates that ip monitor reported").isPositive();

    Signals.send("CONT", List.of(supervisor));
    try {
      debugger.dispose();
    } catch (VMDisconnectedException expected) {
      // The timer has ended the supervisor. Otherwise its thread now continues from the breakpoint.
    }
    ProbedNetwork.await(
        "the supervisor to exit",
        () -> !member.isAlive() || countUpdates(host.readLog("changes")) > updates);
    // Observe the addresses for a moment after the exit.
    Thread.sleep(1000);
    assertThat(countUpdates(host.readLog("changes"))).isEqualTo(updates);
    network.awaitHolder(List.of(1));
  }

  private static long countUpdates(String changes) {
    return changes
        .lines()
        .filter(line -> !line.startsWith("Deleted"))
        .filter(line ->
            Stream.of(AddressFamily.values())
                .anyMatch(family -> line.contains(family.address() + "/")))
        .count();
  }

  private static VirtualMachine attach(Machine host)
      throws IOException, IllegalConnectorArgumentsException {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    Objects.requireNonNull(arguments.get("hostname")).setValue(host.address());
    Objects.requireNonNull(arguments.get("port")).setValue(DEBUG_PORT);
    return connector.attach(arguments);
  }

  private static void awaitBreakpoint(VirtualMachine debugger) throws InterruptedException {
    Method method =
        debugger.classesByName(NETLINK).stream()
            .flatMap(type -> type.methodsByName("setAddress").stream())
            .findFirst()
            .orElseThrow(() ->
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
