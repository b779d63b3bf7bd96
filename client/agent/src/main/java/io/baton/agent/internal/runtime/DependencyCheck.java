package io.baton.agent.internal.runtime;

import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.proto.v1.PeerServiceGrpc;
import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.proto.v1.WatchServiceGrpc;
import io.grpc.LoadBalancerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.NameResolverRegistry;
import io.grpc.ServiceDescriptor;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * SLF4J, gRPC and protobuf, tried before anything relies on them. Classes are loaded when they are
 * first needed: one that is missing, or of another version, would fail in some thread later on,
 * again and again, while the service waits for a role.
 */
final class DependencyCheck {
  private DependencyCheck() {}

  /**
   * Takes a logger, writes and reads a message of each kind, and makes a connection ready without
   * opening it.
   *
   * @throws IllegalStateException something of that is impossible in this process
   */
  static void check() {
    try {
      boolean unused = LoggerFactory.getLogger(DependencyCheck.class).isWarnEnabled();
      for (ServiceDescriptor service :
          List.of(
              SessionServiceGrpc.getServiceDescriptor(),
              WatchServiceGrpc.getServiceDescriptor(),
              PeerServiceGrpc.getServiceDescriptor())) {
        for (MethodDescriptor<?, ?> method : service.getMethods()) {
          copyEmpty(method.getRequestMarshaller());
          copyEmpty(method.getResponseMarshaller());
        }
      }
      require(NameResolverRegistry.getDefaultRegistry().getProviderForScheme("dns"), "look-ups");
      require(LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first"), "connections");
      try (CoordinatorChannels channels = new CoordinatorChannels(Runnable::run, Runnable::run)) {
        channels.to("localhost:1");
      }
    } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
      throw new IllegalStateException(
          "the agent can't use its libraries: "
              + root(e)
              + ". io.baton:baton-agent brings gRPC and protobuf, under names of its own: take that"
              + " jar, whole, and org.slf4j:slf4j-api beside it",
          e);
    }
  }

  private static <M> void copyEmpty(Marshaller<M> marshaller) {
    M empty = Objects.requireNonNull(((PrototypeMarshaller<M>) marshaller).getMessagePrototype());
    M unused = marshaller.parse(marshaller.stream(empty));
  }

  private static void require(@Nullable Object provider, String what) {
    if (provider == null) {
      throw new IllegalStateException(
          "gRPC finds no provider of " + what + " in META-INF/services");
    }
  }

  private static Throwable root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }
}
