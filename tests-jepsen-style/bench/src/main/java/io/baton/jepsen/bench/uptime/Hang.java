package io.baton.jepsen.bench.uptime;

import io.baton.jepsen.bench.BenchmarkMetric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Phaser;

/** A fault of the holder's own work. Its process, its connections and the servers stay healthy. */
public enum Hang {
  HOLDER_DEADLOCKED(BenchmarkMetric.HOLDER_DEADLOCKED, Duration.ZERO),
  HOLDER_HUNG(BenchmarkMetric.HOLDER_HUNG, Duration.ofSeconds(30));

  private final BenchmarkMetric metric;
  private final Duration maxSilence;

  Hang(BenchmarkMetric metric, Duration maxSilence) {
    this.metric = metric;
    this.maxSilence = maxSilence;
  }

  public BenchmarkMetric metric() {
    return metric;
  }

  /** Returns the setting that Baton gets, or zero for none. */
  Duration maxSilence() {
    return maxSilence;
  }

  /** Blocks the calling thread until the JVM exits. */
  void block() {
    switch (this) {
      case HOLDER_DEADLOCKED -> deadlock();
      case HOLDER_HUNG -> readWithoutTimeout();
    }
  }

  private static void deadlock() {
    Object first = new Object();
    Object second = new Object();
    Phaser bothLocked = new Phaser(2);
    Thread other = new Thread(() -> lockBoth(second, first, bothLocked), "opposite-order");
    other.setDaemon(true);
    other.start();
    lockBoth(first, second, bothLocked);
  }

  private static void lockBoth(Object outer, Object inner, Phaser bothLocked) {
    synchronized (outer) {
      bothLocked.arriveAndAwaitAdvance();
      synchronized (inner) {
        throw new IllegalStateException("the threads did not deadlock");
      }
    }
  }

  private static void readWithoutTimeout() {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
      throw new IllegalStateException("the read returned " + client.getInputStream().read());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
