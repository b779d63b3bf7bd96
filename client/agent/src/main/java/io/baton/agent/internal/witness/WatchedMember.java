package io.baton.agent.internal.witness;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code baton witness}'s view of one incarnation of a member. One thread follows the member's
 * connection until it ends. After that, {@link #run} waits for the rest of the proof, and reports
 * the death.
 */
final class WatchedMember implements Runnable {
  private final PrintStream log;
  private final DeathProof proof;
  private Registration registration;

  private WatchedMember(Registration first, String directory, PrintStream log) throws IOException {
    this.log = log;
    proof = new DeathProof(first.process(), directory, first.marker());
    registration = first;
  }

  /**
   * Reads a member's messages until its connection ends.
   *
   * @param first the first message, which the caller has read
   * @return the member, which may have died, or null if it has closed its agent
   */
  static @Nullable WatchedMember follow(
      String first, InputStream in, String directory, PrintStream log) throws IOException {
    WatchedMember member = new WatchedMember(Registration.decode(first), directory, log);
    String message = first;
    try {
      for (; message != null; message = Registration.readFrame(in)) {
        if (message.equals(Registration.WITHDRAWN)) {
          log.println(member.registration + " has closed its agent");
          return null;
        }
        member.registration = Registration.decode(message);
        if (!member.registration.coordinators().isEmpty()) {
          WitnessMain.startThread(new RouteCheck(member.registration, log));
        }
      }
      return member;
    } finally {
      if (message != null) {
        member.discard();
      }
    }
  }

  @Override
  public void run() {
    try {
      if (!proof.await()) {
        log.println(
            "not reporting "
                + registration
                + ", because one of its processes may still run; the TTL applies");
      } else if (ReportDelivery.deliver(registration.coordinators(), registration.secret())) {
        log.println("reported the crash of " + registration);
      } else {
        log.println(
            "no coordinator accepted the crash report of "
                + registration
                + ": its session has already ended, or the cluster is unavailable");
      }
    } catch (IOException e) {
      log.println(
          "not reporting " + registration + ", because its marker file cannot be read: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      discard();
    }
  }

  /**
   * Returns whether the rest of the proof is there. In another PID namespace, {@link
   * DirectoryWitness} has proved the exit.
   */
  boolean isProvenDead() throws IOException {
    return proof.isComplete();
  }

  /** Frees the member's resources without a report. */
  void discard() {
    try {
      proof.close();
    } catch (IOException e) {
      log.println("cannot close the marker file of " + registration + ": " + e);
    }
  }
}
