package io.baton.run.guard;

import io.baton.run.guard.ControlSocket.Frame;
import io.baton.run.os.Descriptor;
import io.baton.run.os.ExitStatus;
import io.baton.run.os.Signal;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The supervisor's connection to one guard process, which matches responses to requests.
 * Thread-safe.
 *
 * <p>If the guard dies, the connection first kills every process that the guard leaves behind, and
 * only then completes the open requests with {@link #GUARD_DIED}.
 */
final class GuardConnection {
  /** The response to every request that a dead guard has left open. */
  static final GuardResponse GUARD_DIED =
      new GuardResponse.Exited(
          new ProgramExit(
              ExitStatus.killedBy(Signal.KILL), ProgramExit.Reason.GUARD_DIED, List.of()));

  /**
   * A request in progress.
   *
   * @param started completes with {@link GuardResponse.Started}, or else with the final response
   */
  record Call(
      long id, CompletableFuture<GuardResponse> started, CompletableFuture<GuardResponse> done) {
    private void complete(GuardResponse response) {
      if (!(response instanceof GuardResponse.Started)) {
        done.complete(response);
      }
      started.complete(response);
    }
  }

  private final GuardProcess process;
  private final ControlSocket socket;
  private final CompletableFuture<Void> terminated = new CompletableFuture<>();

  /** Held while writing. A write can block, so the reader must not need this lock. */
  private final Object writeLock = new Object();

  private final Map<Long, Call> calls = new HashMap<>();
  private long nextId;
  private boolean closed;

  /** Starts a guard, whose first request must be {@link GuardRequest.Configure}. */
  GuardConnection(Containment containment, List<Integer> commandDescriptors) throws IOException {
    Descriptor.Pair sockets = Descriptor.socketPair();
    try {
      process = new GuardProcess(containment, sockets.far(), commandDescriptors);
    } catch (IOException e) {
      sockets.near().close();
      throw e;
    } finally {
      sockets.far().close();
    }
    socket = new ControlSocket(sockets.near());
    Thread reader = new Thread(this::readResponses, "baton-guard");
    reader.setDaemon(true);
    reader.start();
  }

  GuardProcess process() {
    return process;
  }

  /** Completes when the guard and all of its processes are gone. */
  CompletableFuture<Void> terminated() {
    return terminated;
  }

  Call send(GuardRequest request) {
    synchronized (writeLock) {
      Call call = register();
      if (!call.done().isDone()) {
        try {
          socket.write(call.id(), MessageCodec.encode(request));
        } catch (IOException guardHasDied) {
          // The reader thread will reach the end of the input, and completes the call.
        }
      }
      return call;
    }
  }

  private synchronized Call register() {
    Call call = new Call(nextId++, new CompletableFuture<>(), new CompletableFuture<>());
    if (closed) {
      call.complete(GUARD_DIED);
    } else {
      calls.put(call.id(), call);
    }
    return call;
  }

  /** Makes the guard kill what is left, flush the output and exit. */
  void shutDown() {
    synchronized (writeLock) {
      if (!isClosed()) {
        socket.descriptor().shutdownOutput();
      }
    }
    process.resume();
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private void readResponses() {
    try {
      for (Frame frame = socket.take(); frame != null; frame = socket.take()) {
        deliver(frame.id(), MessageCodec.decodeResponse(frame.fields()));
      }
    } catch (IOException unknownResponse) {
      // A guard of another version is handled like one that has died.
    } finally {
      process.killAll();
      close();
    }
  }

  private void deliver(long id, GuardResponse response) {
    Call call;
    synchronized (this) {
      call = response instanceof GuardResponse.Started ? calls.get(id) : calls.remove(id);
    }
    if (call != null) {
      call.complete(response);
    }
  }

  private void close() {
    List<Call> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(calls.values());
      calls.clear();
    }
    synchronized (writeLock) {
      socket.descriptor().close();
    }
    open.forEach(call -> call.complete(GUARD_DIED));
    terminated.complete(null);
  }
}
