package io.baton.http;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Creates event loops that continue after an {@link Error}, such as a full heap. Netty's own loops
 * terminate for good.
 */
public final class ResilientEventLoops {
  private static final long PAUSE_NANOS = 50_000_000;

  private ResilientEventLoops() {}

  /**
   * Creates a group of daemon threads for NIO channels.
   *
   * @param onError receives each failure of a loop, and must not allocate
   */
  public static EventLoopGroup create(int threads, String name, Consumer<Throwable> onError) {
    LockSupport.parkNanos(0); // links the class while there is memory
    return new MultiThreadIoEventLoopGroup(
        threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory()) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... args) {
        return new SingleThreadIoEventLoop(this, executor, handlers) {
          @Override
          protected void run() {
            do {
              try {
                super.run();
                return;
              } catch (Throwable e) {
                onError.accept(e);
                LockSupport.parkNanos(PAUSE_NANOS);
              }
            } while (!isShuttingDown());
          }
        };
      }
    };
  }
}
