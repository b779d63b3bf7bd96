package io.baton.proxy;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * Reads what a client sends while its connection is held, and resets the connection if the client
 * ends its stream. Such a client has usually given up, and may have repeated its request on another
 * connection. Owned by the client socket's event loop.
 *
 * <p>TCP does not show whether a client has closed or only half-closed. Like nginx, and HAProxy
 * with {@code abortonclose}, the proxy assumes that it has closed. The end of a stream comes behind
 * its data, so all data must be read. A connection whose data does not fit is therefore reset too.
 */
final class HeldRequest implements ProxySocket.Reader {
  /** The memory for the data of all held connections of a port. */
  static final int MEMORY_BYTES = (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 4);

  /** What the objects for one piece of data take, which matters if a client sends single bytes. */
  private static final int PIECE_BYTES = 96;

  private final ProxySocket client;
  private final Semaphore freeBytes;
  private final ProxyCounters counters;
  private final List<ByteBuffer> data = new ArrayList<>();
  private int reservedBytes;

  /**
   * Creates an empty request. The caller passes it what the client sends.
   *
   * @param freeBytes what is left of {@link #MEMORY_BYTES}
   */
  HeldRequest(ProxySocket client, Semaphore freeBytes, ProxyCounters counters) {
    this.client = client;
    this.freeBytes = freeBytes;
    this.counters = counters;
  }

  /** Reads all that has arrived, and returns whether the client still waits for a response. */
  boolean isAwaited() {
    int pieces = -1;
    while (client.isOpen() && data.size() > pieces) {
      pieces = data.size();
      client.readNow();
    }
    return client.isOpen();
  }

  /** Gives up the data and its share of the memory, and returns the data. */
  List<ByteBuffer> release() {
    List<ByteBuffer> all = List.copyOf(data);
    data.clear();
    freeBytes.release(reservedBytes);
    reservedBytes = 0;
    return all;
  }

  @Override
  public void onData(ByteBuffer piece) {
    // The request may never be delivered, which a clean end of stream would hide from the client.
    client.resetOnClose(true);
    int bytes = PIECE_BYTES + piece.remaining();
    if (freeBytes.tryAcquire(bytes)) {
      reservedBytes += bytes;
      data.add(ProxySocket.retain(piece));
    } else {
      counters.overflowed.increment();
      client.close();
    }
  }

  @Override
  public void onEnd(boolean clean) {
    counters.abandoned.increment();
    client.close();
  }
}
