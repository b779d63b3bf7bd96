package io.baton.run.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.run.os.UnixSocket;
import java.io.IOException;
import java.util.Arrays;

/**
 * The sending side of a connection. A write never blocks: what the kernel does not accept is kept
 * for the server's thread. Thread-safe.
 */
final class Output {
  private final UnixSocket socket;
  private final Runnable wakeServer;
  private byte[] pending = new byte[0];
  private int sentBytes;
  private boolean ended;
  private boolean closed;

  Output(UnixSocket socket, Runnable wakeServer) {
    this.socket = socket;
    this.wakeServer = wakeServer;
  }

  /** Sends the text, and returns false if the client can no longer receive it. */
  synchronized boolean write(String text) {
    if (ended) {
      return false;
    }
    byte[] bytes = text.getBytes(UTF_8);
    int kept = pending.length - sentBytes;
    pending = Arrays.copyOfRange(pending, sentBytes, pending.length + bytes.length);
    sentBytes = 0;
    System.arraycopy(bytes, 0, pending, kept, bytes.length);
    flush();
    if (ended || hasPending()) {
      wakeServer.run();
    }
    return !ended;
  }

  synchronized void flush() {
    try {
      if (!closed && hasPending()) {
        sentBytes += socket.write(pending, sentBytes);
      }
    } catch (IOException clientIsGone) {
      sentBytes = pending.length;
      ended = true;
    }
  }

  synchronized boolean hasPending() {
    return sentBytes < pending.length;
  }

  /** Lets the server close the connection once everything has been sent. */
  synchronized void end() {
    ended = true;
  }

  synchronized boolean isEnded() {
    return ended;
  }

  /** Closes the socket. Its number is reused, so no write may follow. */
  synchronized void close() {
    ended = true;
    if (!closed) {
      closed = true;
      socket.close();
    }
  }
}
