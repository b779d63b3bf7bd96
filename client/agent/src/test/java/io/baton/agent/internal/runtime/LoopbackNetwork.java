package io.baton.agent.internal.runtime;

import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.proto.v1.AgentMessage;
import io.baton.proto.v1.CoordinatorMessage;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Routes every call to one {@link FakeCoordinator} in this process, without sockets or threads.
 * Responses are delivered on the given executor.
 */
final class LoopbackNetwork extends CoordinatorChannels {
  private Executor deliveryExecutor = Runnable::run;
  private @Nullable FakeCoordinator coordinator;
  private Consumer<AgentMessage> requestHook = message -> {};
  private Consumer<CoordinatorMessage> responseHook = message -> {};
  private boolean broken;
  private @Nullable LoopbackCall<?, ?> currentCall;

  LoopbackNetwork() {
    super(Runnable::run, Runnable::run);
  }

  /**
   * Routes calls to the given coordinator, and resets the state of any previous use.
   *
   * @param onRequest called just before a message reaches the coordinator
   * @param onResponse called just before a message reaches the agent
   */
  void serve(
      FakeCoordinator target,
      Executor executor,
      Consumer<AgentMessage> onRequest,
      Consumer<CoordinatorMessage> onResponse) {
    coordinator = target;
    deliveryExecutor = executor;
    requestHook = onRequest;
    responseHook = onResponse;
    broken = false;
    currentCall = null;
  }

  /** Sets whether opening a stream throws {@code NoClassDefFoundError}. */
  void broken(boolean enabled) {
    broken = enabled;
  }

  /** Breaks the current stream. */
  void breakStream() {
    LoopbackCall<?, ?> call = currentCall;
    if (call != null) {
      call.end(Status.UNAVAILABLE);
    }
  }

  @Override
  public ManagedChannel channelTo(String address) {
    if (broken) {
      throw new NoClassDefFoundError("io/grpc/Something");
    }
    return new Direct();
  }

  /** Does nothing, because several runtimes use this network one after another. */
  @Override
  public void close() {}

  void closePermanently() {
    super.close();
  }

  private final class Direct extends ManagedChannel {
    @Override
    public <A, B> ClientCall<A, B> newCall(MethodDescriptor<A, B> method, CallOptions options) {
      return new LoopbackCall<>(method.getBareMethodName().equals("Session"));
    }

    @Override
    public String authority() {
      return "nowhere";
    }

    @Override
    public ManagedChannel shutdown() {
      return this;
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public ManagedChannel shutdownNow() {
      return this;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }

  /**
   * A call that connects a session stream to the coordinator. Calls of other methods never get a
   * response.
   */
  private final class LoopbackCall<A, B> extends ClientCall<A, B>
      implements StreamObserver<CoordinatorMessage> {
    private final boolean session;
    private @Nullable Listener<B> listener;
    private @Nullable StreamObserver<AgentMessage> out;
    private boolean ended;

    LoopbackCall(boolean session) {
      this.session = session;
    }

    @Override
    public void start(Listener<B> responses, Metadata headers) {
      if (session && coordinator != null) {
        listener = responses;
        out = coordinator.session(this);
        currentCall = this;
      }
    }

    @Override
    public void sendMessage(A message) {
      if (out != null && !ended && message instanceof AgentMessage known) {
        requestHook.accept(known);
        out.onNext(known);
      }
    }

    @Override
    @SuppressWarnings("unchecked")
    public void onNext(CoordinatorMessage message) {
      submit(() -> {
        if (!ended && listener != null) {
          responseHook.accept(message);
          deliver((B) message, listener);
        }
      });
    }

    /** Delivers a message, and cancels the stream if the listener overflows its stack. */
    private void deliver(B message, Listener<B> to) {
      try {
        to.onMessage(message);
      } catch (StackOverflowError e) {
        end(Status.CANCELLED);
      }
    }

    /** Submits a delivery to the executor. The delivery is lost if the executor rejects it. */
    private void submit(Runnable delivery) {
      try {
        deliveryExecutor.execute(delivery);
      } catch (RejectedExecutionException | OutOfMemoryError e) {
        // Simulates the failure of a connection's thread.
      }
    }

    void end(Status status) {
      if (!ended) {
        ended = true;
        Listener<B> receiver = listener;
        if (receiver != null) {
          submit(() -> receiver.onClose(status, new Metadata()));
        }
      }
    }

    @Override
    public void onError(Throwable error) {
      end(Status.fromThrowable(error));
    }

    @Override
    public void onCompleted() {
      end(Status.OK);
    }

    @Override
    public void request(int count) {}

    @Override
    public void cancel(@Nullable String reason, @Nullable Throwable cause) {
      ended = true;
    }

    @Override
    public void halfClose() {}
  }
}
