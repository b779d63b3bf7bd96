package io.baton.jepsen.bench.systems;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.RequestHeader;

/**
 * A ZooKeeper session that uses the wire protocol directly, because the ZooKeeper client needs two
 * threads per session.
 *
 * <p>A frame consists of a length and records. The first response belongs to the connect request,
 * the second to the creation of the session's znode, and all later ones to pings.
 */
final class ZooKeeperRawSession {
  private static final int PING = -2;
  private static final int MAX_RESPONSE_BYTES = 4_096;

  private final SocketChannel channel;
  private final String path;
  private final ByteBuffer readBuffer = ByteBuffer.allocate(MAX_RESPONSE_BYTES);
  private final CompletableFuture<Void> joined = new CompletableFuture<>();
  private final Queue<CompletableFuture<Void>> pings = new ArrayDeque<>();
  private int responseCount;

  /** Sends the connect request. The session is established when {@link #joined} completes. */
  ZooKeeperRawSession(SocketChannel channel, int timeoutMillis, String path) {
    this.channel = channel;
    this.path = path;
    send(new ConnectRequest(0, 0, timeoutMillis, 0, new byte[16], false));
  }

  CompletableFuture<Void> joined() {
    return joined;
  }

  /** Sends a ping. May be called from any thread. */
  CompletableFuture<Void> ping() {
    CompletableFuture<Void> response = new CompletableFuture<>();
    synchronized (this) {
      pings.add(response);
      send(new RequestHeader(PING, ZooDefs.OpCode.ping));
    }
    return response;
  }

  private void create() {
    send(
        new RequestHeader(1, ZooDefs.OpCode.create),
        new CreateRequest(
            path,
            ZooKeeperNodes.value(1),
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL.toFlag()));
  }

  private synchronized void send(Record... records) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
      for (Record record : records) {
        archive.writeRecord(record, "record");
      }
      ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + bytes.size());
      frame.putInt(bytes.size()).put(bytes.toByteArray()).flip();
      while (frame.hasRemaining()) {
        var _ = channel.write(frame);
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  private synchronized void fail(IOException cause) {
    joined.completeExceptionally(cause);
    pings.forEach(ping -> ping.completeExceptionally(cause));
    pings.clear();
  }

  /** Reads the available responses, and returns false if the connection is closed. */
  boolean read() {
    try {
      if (channel.read(readBuffer) < 0) {
        throw new EOFException("the server closed the connection");
      }
    } catch (IOException e) {
      fail(e);
      return false;
    }
    readBuffer.flip();
    while (readBuffer.remaining() >= Integer.BYTES
        && readBuffer.remaining() >= Integer.BYTES + readBuffer.getInt(readBuffer.position())) {
      readBuffer.position(
          readBuffer.position() + Integer.BYTES + readBuffer.getInt(readBuffer.position()));
      onResponse();
    }
    readBuffer.compact();
    return true;
  }

  private void onResponse() {
    responseCount++;
    if (responseCount == 1) {
      create();
    } else if (responseCount == 2) {
      joined.complete(null);
    } else {
      CompletableFuture<Void> ping;
      synchronized (this) {
        ping = pings.remove();
      }
      ping.complete(null);
    }
  }

  void close() {
    try {
      channel.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
