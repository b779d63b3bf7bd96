package io.baton.jepsen.real;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that submit jobs, and retry each job until a scheduler accepts it. */
final class JobClients implements AutoCloseable {
  private static final int CLIENTS = 16;
  private static final int ACCEPTED = 202;
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final long PAUSE_MILLIS = 100;

  private final String address;
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final Set<String> accepted = new ConcurrentSkipListSet<>();
  private final AtomicInteger jobs = new AtomicInteger();
  private final AtomicInteger rejections = new AtomicInteger();
  private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong longestNanos = new AtomicLong();
  private volatile boolean stopped;

  /** Starts the clients immediately. */
  JobClients(int port) {
    address = "http://127.0.0.1:" + port + "/";
    for (int i = 0; i < CLIENTS; i++) {
      threads.execute(this::submitJobs);
    }
  }

  private void submitJobs() {
    try {
      while (!stopped) {
        String job = "job-" + jobs.incrementAndGet();
        while (!trySubmit(job)) {
          var _ = rejections.incrementAndGet();
          TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        accepted.add(job);
        long now = System.nanoTime();
        long pause = now - lastNanos.getAndSet(now);
        long _ = longestNanos.accumulateAndGet(pause, Math::max);
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean trySubmit(String job) {
    HttpURLConnection connection = null;
    try {
      connection = (HttpURLConnection) URI.create(address + job).toURL().openConnection();
      connection.setRequestMethod("POST");
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      return connection.getResponseCode() == ACCEPTED;
    } catch (IOException unreachable) {
      return false;
    } finally {
      if (connection != null) {
        connection.disconnect();
      }
    }
  }

  /** Returns the jobs that a scheduler has accepted. */
  Set<String> accepted() {
    return accepted;
  }

  /** Resets the rejection count and the longest pause. */
  void resetCounters() {
    rejections.set(0);
    longestNanos.set(0);
  }

  int rejections() {
    return rejections.get();
  }

  /** Returns the longest time in which no job was accepted. */
  double longestPauseMillis() {
    return longestNanos.get() / 1e6;
  }

  /** Stops the clients, and blocks until each client's current job has been accepted. */
  @Override
  public void close() {
    stopped = true;
    threads.shutdown();
    try {
      if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
        threads.shutdownNow();
        throw new IllegalStateException("timed out waiting for the last jobs to be accepted");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
