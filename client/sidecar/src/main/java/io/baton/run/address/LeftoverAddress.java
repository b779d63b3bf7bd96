package io.baton.run.address;

import io.baton.run.os.KernelTimer;
import java.io.IOException;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits for a floating address that is already on this machine when the supervisor starts. One from
 * a crashed supervisor expires soon. Any other may be the machine's own, and must not be touched.
 */
final class LeftoverAddress {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private LeftoverAddress() {}

  /**
   * Returns once the address is not on this machine.
   *
   * @throws IOException if it does not expire
   */
  static void awaitAbsence(FloatingAddress address, Consumer<String> log)
      throws IOException, InterruptedException {
    if (!isOnThisMachine(address)) {
      return;
    }
    log.accept(
        address.cidr()
            + " is already on this machine; waiting up to 12 s, in case a"
            + " crashed supervisor has left it to expire");
    long deadline =
        KernelTimer.nowNanos()
            + AddressLifetime.MAX.plus(AddressLifetime.KERNEL_LATENESS).toNanos();
    while (isOnThisMachine(address)) {
      if (KernelTimer.nowNanos() > deadline) {
        throw new IOException(
            address.cidr()
                + " is already configured on this machine; remove it from the network"
                + " configuration, or stop the program that holds it");
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
  }

  private static boolean isOnThisMachine(FloatingAddress address) throws IOException {
    return NetworkInterface.getByInetAddress(address.address()) != null;
  }
}
