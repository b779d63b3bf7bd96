package io.baton.run;

import io.baton.fence.EpochHeader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Switches the command with a POST that carries the epoch, and that must get a 2xx response. */
final class HttpSwitch implements RoleSwitch {
  private final String option;
  private final URI uri;

  HttpSwitch(String option, URI uri) {
    this.option = option;
    this.uri = uri;
  }

  @Override
  public boolean tryApply(LeaseEnvironment environment, MonotonicDeadline deadline)
      throws IOException, InterruptedException {
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    // Send the request on a separate thread, because it cannot be interrupted.
    FutureTask<Integer> request = new FutureTask<>(() -> post(connection, environment));
    Thread thread = new Thread(request, "baton-role-request");
    thread.setDaemon(true);
    thread.start();
    int status;
    try {
      status = request.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new IOException(this + " timed out", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ConnectException) {
        return false;
      }
      throw new IOException(this + " failed: " + e.getCause(), e);
    } finally {
      connection.disconnect();
    }
    if (status < HttpURLConnection.HTTP_OK || status >= HttpURLConnection.HTTP_MULT_CHOICE) {
      throw new RefusedException(this + " responded with status " + status);
    }
    return true;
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
  public String toString() {
    return option + " " + uri.toString().replaceFirst("//[^/@]*@", "//***@");
  }
}
