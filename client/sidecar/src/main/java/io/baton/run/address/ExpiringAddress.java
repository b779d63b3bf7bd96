package io.baton.run.address;

import io.baton.run.os.KernelTimer;
import io.baton.run.os.KillTimer;
import io.baton.run.os.Link;
import io.baton.run.os.Netlink;
import io.baton.run.os.PacketSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One floating address in the kernel. Only the creating thread may use an instance, except for
 * {@link #isHeld}.
 */
final class ExpiringAddress implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** A frame can be lost, and a neighbor can miss all of the first ones during a partition. */
  private static final int QUICK_ANNOUNCEMENTS = 5;

  private static final Duration QUICK_INTERVAL = Duration.ofMillis(500);
  private static final Duration SLOW_INTERVAL = Duration.ofSeconds(10);

  private record Held(Link link, AddressLifetime lifetime) {}

  private final FloatingAddress address;
  private final Consumer<String> log;
  private final KillTimer timer = new KillTimer();
  private final PacketSocket packets;
  private final Netlink netlink;

  private volatile @Nullable Held held;
  private String routeProblem = "";
  private long announcements;
  private long announceAtNanos;

  ExpiringAddress(FloatingAddress address, Consumer<String> log) throws IOException {
    this.address = address;
    this.log = log;
    try {
      packets = new PacketSocket();
    } catch (IOException e) {
      throw missingPrivilege("announce", e);
    }
    netlink = new Netlink();
  }

  /** Verifies that this process could hold the address, without adding it. */
  void verify() throws IOException, InterruptedException {
    Link link = link();
    if (address.isIpv6() && !ipv6Setting("disable_ipv6").equals("0")) {
      throw new IOException("IPv6 is disabled on " + address.device());
    }
    LeftoverAddress.awaitAbsence(address, log);
    try {
      netlink.removeAddress(link, address.address(), address.assignedPrefixLength());
    } catch (IOException e) {
      throw missingPrivilege("manage", e);
    }
  }

  private IOException missingPrivilege(String action, IOException cause) {
    return new IOException(
        "not allowed to %s %s (%s); run as root, or with the capabilities CAP_NET_ADMIN and CAP_NET_RAW"
            .formatted(action, address, cause.getMessage()),
        cause);
  }

  private String ipv6Setting(String name) throws IOException {
    Path file = Path.of("/proc/sys/net/ipv6/conf", address.device(), name);
    return Files.exists(file) ? Files.readAllLines(file).get(0) : "";
  }

  private Link link() throws IOException {
    return netlink
        .findLink(address.device())
        .orElseThrow(() -> new IOException("there is no network interface " + address.device()));
  }

  /** Returns the interface, or throws if it is missing or down. */
  Link usableLink() throws IOException {
    Link link = link();
    if (!link.up()) {
      throw new IOException("the network interface " + address.device() + " is down");
    }
    return link;
  }

  boolean isHeld() {
    return held != null;
  }

  /**
   * Adds the address or extends its lifetime, as far as the lease's deadline allows. Call it
   * several times a second.
   *
   * @param deadlineNanos a time of {@link KernelTimer#nowNanos}
   */
  void holdUntil(long deadlineNanos) throws IOException {
    long now = KernelTimer.nowNanos();
    Held before = held;
    if (before != null && now >= Math.min(before.lifetime.endsAtNanos(), deadlineNanos)) {
      remove("it could not be extended in time");
      before = null;
    }
    Optional<AddressLifetime> next = AddressLifetime.before(deadlineNanos, now);
    if (next.isPresent() && (before == null || next.get().improvesOn(before.lifetime, now))) {
      set(next.get());
    }
    Held current = held;
    if (current != null && before == null) {
      announcements = 0;
      announce(current);
      log.accept("added " + address);
    } else if (current != null && now >= announceAtNanos) {
      announce(current);
    }
  }

  private void set(AddressLifetime lifetime) throws IOException {
    Held next = new Held(usableLink(), lifetime);
    timer.runBefore(
        lifetime.setByNanos(),
        () -> {
          held = next; // Even a failed call may have added the address.
          netlink.setAddress(
              next.link, address.address(), address.assignedPrefixLength(), lifetime.seconds());
        });
    try {
      SubnetRoute.update(netlink, next.link, address);
      routeProblem = "";
    } catch (IOException e) {
      // The address can have been flushed or have expired meanwhile. The next extension retries.
      if (!routeProblem.equals(e.getMessage())) {
        routeProblem = String.valueOf(e.getMessage());
        log.accept("warning: " + routeProblem + " (for " + address + ")");
      }
    }
  }

  /** A late announcement would divert the successor's clients, so this step has a deadline too. */
  private void announce(Held current) {
    Duration interval = ++announcements < QUICK_ANNOUNCEMENTS ? QUICK_INTERVAL : SLOW_INTERVAL;
    announceAtNanos = KernelTimer.nowNanos() + interval.toNanos();
    String mac = current.link.mac();
    if (mac.isEmpty()) {
      return;
    }
    try {
      byte[] frame =
          address.isIpv6()
              ? AnnouncementFrames.neighborAdvertisement(
                  address.address(), mac, !ipv6Setting("forwarding").equals("0"))
              : AnnouncementFrames.gratuitousArp(address.address(), mac);
      timer.runBefore(current.lifetime.goneByNanos(), () -> packets.send(current.link, frame));
    } catch (IOException e) {
      log.accept("warning: cannot announce " + address + ": " + e.getMessage());
    }
  }

  /** Returns when the address is gone. If it cannot be removed, this waits until it has expired. */
  void remove(String reason) {
    Held current = held;
    if (current == null) {
      return;
    }
    try {
      netlink.removeAddress(current.link, address.address(), address.assignedPrefixLength());
    } catch (IOException e) {
      log.accept(e.getMessage() + "; waiting for " + address + " to expire");
      while (KernelTimer.nowNanos() < current.lifetime.goneByNanos()) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
    held = null;
    log.accept("removed " + address + ": " + reason);
  }

  @Override
  public void close() {
    packets.close();
    netlink.close();
  }
}
