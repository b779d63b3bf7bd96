package io.baton.agent.internal.runtime;

import io.baton.agent.internal.transport.CoordinatorChannels;
import io.baton.proto.v1.SessionServiceGrpc;
import io.grpc.LoadBalancerRegistry;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.NameResolverRegistry;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Verifies at startup that SLF4J, gRPC and protobuf are usable. Classes are loaded lazily, so a
 * missing or incompatible one would otherwise fail repeatedly on a background thread while the
 * service waits for a role.
 */
final class DependencyCheck {
  private DependencyCheck() {}

  /**
   * Creates a logger, serializes and parses the session's messages, and builds a channel without
   * connecting it.
   *
   * @throws IllegalStateException if any of these steps fails
   */
  static void check() {
    try {
      var _ = LoggerFactory.getLogger(DependencyCheck.class).isWarnEnabled();
      MethodDescriptor<?, ?> session = SessionServiceGrpc.getSessionMethod();
      roundTripEmpty(session.getRequestMarshaller());
      roundTripEmpty(session.getResponseMarshaller());
      require(NameResolverRegistry.getDefaultRegistry().getProviderForScheme("dns"), "look-ups");
      require(LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first"), "connections");
      try (CoordinatorChannels channels = new CoordinatorChannels(Runnable::run, Runnable::run)) {
        channels.channelTo("localhost:1");
      }
    } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
      throw new IllegalStateException(
          "the agent cannot use its dependencies: "
              + rootCause(e)
              + ". io.baton:baton-agent contains shaded copies of gRPC and protobuf; put that jar"
              + " on the class path unmodified, together with org.slf4j:slf4j-api",
          e);
    }
  }

  private static <M> void roundTripEmpty(Marshaller<M> marshaller) {
    M empty = Objects.requireNonNull(((PrototypeMarshaller<M>) marshaller).getMessagePrototype());
    var _ = marshaller.parse(marshaller.stream(empty));
  }

  private static void require(@Nullable Object provider, String purpose) {
    if (provider == null) {
      throw new IllegalStateException(
          "gRPC cannot find a provider for " + purpose + " in META-INF/services");
    }
  }

  private static Throwable rootCause(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}
