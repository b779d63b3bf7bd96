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
 * Leads every call to one {@link FakeCoordinator} in this process, without a socket or a thread.
 * Answers arrive on the given executor.
 */
final class LoopbackNetwork extends CoordinatorChannels {
  private Executor arrivals = Runnable::run;
  private @Nullable FakeCoordinator coordinator;
  private Consumer<AgentMessage> sent = message -> {};
  private Consumer<CoordinatorMessage> answered = message -> {};
  private boolean broken;
  private @Nullable LoopbackCall<?, ?> present;

  LoopbackNetwork() {
    super(Runnable::run, Runnable::run);
  }

  /**
   * Forgets whom it served before.
   *
   * @param heard told of what reaches the coordinator, just before
   * @param told told of what reaches the agent, just before
   */
  void serve(
      FakeCoordinator whom,
      Executor answers,
      Consumer<AgentMessage> heard,
      Consumer<CoordinatorMessage> told) {
    coordinator = whom;
    arrivals = answers;
    sent = heard;
    answered = told;
    broken = false;
    present = null;
  }

  /** Whether opening a stream fails, as with a class that can't be loaded. */
  void broken(boolean is) {
    broken = is;
  }

  /** Ends the present stream. */
  void breakStream() {
    LoopbackCall<?, ?> call = present;
    if (call != null) {
      call.end(Status.UNAVAILABLE);
    }
  }

  @Override
  public ManagedChannel to(String address) {
    if (broken) {
      throw new NoClassDefFoundError("io/grpc/Something");
    }
    return new Direct();
  }

  /** Its users come and go. */
  @Override
  public void close() {}

  void closeForGood() {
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

  /** A session's; any other call hears nothing. */
  private final class LoopbackCall<A, B> extends ClientCall<A, B>
      implements StreamObserver<CoordinatorMessage> {
    private final boolean session;
    private @Nullable Listener<B> listener;
    private @Nullable StreamObserver<AgentMessage> out;
    private boolean over;

    LoopbackCall(boolean session) {
      this.session = session;
    }

    @Override
    public void start(Listener<B> responses, Metadata headers) {
      if (session && coordinator != null) {
        listener = responses;
        out = coordinator.session(this);
        present = this;
      }
    }

    @Override
    public void sendMessage(A message) {
      if (out != null && !over && message instanceof AgentMessage known) {
        sent.accept(known);
        out.onNext(known);
      }
    }

    @Override
    @SuppressWarnings("unchecked")
    public void onNext(CoordinatorMessage message) {
      arrive(
          () -> {
            if (!over && listener != null) {
              answered.accept(message);
              hand((B) message, listener);
            }
          });
    }

    /** Whoever fails at a message has no stream any more. */
    private void hand(B message, Listener<B> to) {
      try {
        to.onMessage(message);
      } catch (StackOverflowError e) {
        end(Status.CANCELLED);
      }
    }

    /** What no thread brings is lost. */
    private void arrive(Runnable answer) {
      try {
        arrivals.execute(answer);
      } catch (RejectedExecutionException | OutOfMemoryError e) {
        // As when a connection's thread fails.
      }
    }

    void end(Status status) {
      if (!over) {
        over = true;
        Listener<B> told = listener;
        if (told != null) {
          arrive(() -> told.onClose(status, new Metadata()));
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
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
      over = true;
    }

    @Override
    public void halfClose() {}
  }
}
