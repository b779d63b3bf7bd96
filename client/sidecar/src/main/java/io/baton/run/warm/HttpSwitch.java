package io.baton.run.warm;

import io.baton.fence.EpochHeader;
import io.baton.run.LeaseEnvironment;
import io.baton.run.MonotonicDeadline;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Switches the command with a POST that carries the epoch, and that must get a 2xx response. */
record HttpSwitch(String option, HookUrl hook) implements RoleSwitch {
  /** {@link HttpURLConnection} cannot omit the type, and frameworks parse this one by default. */
  private static final String PLAIN_TEXT = "text/plain";

  /** The type that curl sends by default, and on which a hook may insist. */
  private static final String FORM = "application/x-www-form-urlencoded";

  @Override
  public boolean tryApply(LeaseEnvironment environment, MonotonicDeadline deadline)
      throws IOException, InterruptedException {
    int status;
    try {
      status = request(PLAIN_TEXT, environment, deadline);
      if (status == HttpURLConnection.HTTP_UNSUPPORTED_TYPE) {
        status = request(FORM, environment, deadline);
      }
    } catch (ConnectException notListening) {
      return false;
    }
    if (status < HttpURLConnection.HTTP_OK || status >= HttpURLConnection.HTTP_MULT_CHOICE) {
      throw new RefusedException(this + " responded with status " + status);
    }
    return true;
  }

  private int request(String type, LeaseEnvironment environment, MonotonicDeadline deadline)
      throws IOException, InterruptedException {
    HttpURLConnection connection = (HttpURLConnection) hook.url().openConnection();
    connection.setRequestProperty("Content-Type", type);
    connection.setRequestProperty("Accept", "*/*");
    if (!hook.authorization().isEmpty()) {
      connection.setRequestProperty("Authorization", hook.authorization());
    }
    // Send the request on a separate thread, because it cannot be interrupted.
    FutureTask<Integer> request = new FutureTask<>(() -> post(connection, environment));
    Thread.ofPlatform().daemon().name("baton-role-request").start(request);
    try {
      return request.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException(this + " timed out", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ConnectException notListening) {
        throw notListening;
      }
      if (e.getCause() instanceof HttpRetryException redirectOrChallenge) {
        return redirectOrChallenge.responseCode();
      }
      String cause = String.valueOf(e.getCause()).replace(hook.url().toString(), hook.toString());
      throw new IOException(this + " failed: " + cause, e);
    } finally {
      connection.disconnect();
    }
  }

  private static int post(HttpURLConnection connection, LeaseEnvironment environment)
      throws IOException {
    connection.setRequestMethod("POST");
    connection.setRequestProperty(
        EpochHeader.NAME, EpochHeader.of(environment.group(), environment.epoch()));
    connection.setFixedLengthStreamingMode(0);
    connection.setDoOutput(true);
    connection.getOutputStream().close();
    return connection.getResponseCode();
  }

  @Override
  public Optional<URL> url() {
    return Optional.of(hook.url());
  }

  @Override
  public String toString() {
    return option + " " + hook;
  }
}
