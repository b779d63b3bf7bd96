package io.baton.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the ports that tests pass to servers. Thread-safe.
 *
 * <p>The ports are below Linux's ephemeral range, so an outgoing connection cannot take one while a
 * server restarts. Each JVM claims a block of ports by listening on the block's first port, so two
 * JVMs never get the same port either. A JVM that has used up its block claims another one.
 */
public final class FreePorts {
  private static final int FIRST = 10_000;
  private static final int BLOCK_SIZE = 100;
  private static final int BLOCKS = 220;

  private static final List<ServerSocket> CLAIMS = new ArrayList<>();
  private static int next;
  private static int end;

  private FreePorts() {}

  /** Returns a port that is free, and that no earlier call has returned. */
  public static int one() {
    return consecutive(1);
  }

  /** Returns the given number of distinct free ports. */
  public static List<Integer> free(int count) {
    return IntStream.range(0, count).mapToObj(i -> one()).toList();
  }

  /** Returns the first of the given number of consecutive free ports, which must be below 100. */
  public static synchronized int consecutive(int count) {
    if (count < 1 || count >= BLOCK_SIZE) {
      throw new IllegalArgumentException("cannot allocate " + count + " consecutive ports");
    }
    while (true) {
      if (next + count > end) {
        claimBlock();
      }
      int first = next;
      next += count;
      if (IntStream.range(first, next).allMatch(FreePorts::isFree)) {
        return first;
      }
    }
  }

  private static void claimBlock() {
    for (int tries = 0; tries < BLOCKS; tries++) {
      int first = FIRST + BLOCK_SIZE * (int) ((ProcessHandle.current().pid() + tries) % BLOCKS);
      ServerSocket claim = listen(first);
      if (claim != null) {
        CLAIMS.add(claim);
        next = first + 1;
        end = first + BLOCK_SIZE;
        return;
      }
    }
    throw new IllegalStateException("all blocks of test ports are in use");
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = listen(port)) {
      return socket != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a socket on the loopback interface, or null if the port is taken. */
  private static @Nullable ServerSocket listen(int port) {
    try {
      return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    } catch (IOException taken) {
      return null;
    }
  }
}
