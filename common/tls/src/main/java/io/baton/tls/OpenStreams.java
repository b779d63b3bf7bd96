package io.baton.tls;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Moves a process's session streams and watches to a replaced token. A stream keeps the token with
 * which it was opened, so it is interrupted, and its owner opens it again. That happens only after
 * the stream's coordinator has accepted the new token, so that a wrong file ends no stream that
 * works. Thread-safe.
 */
final class OpenStreams {
  private static final long PROBE_TIMEOUT_SECONDS = 10;

  private static final MethodDescriptor.Marshaller<Boolean> EMPTY_MESSAGE =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Boolean ignored) {
          return new ByteArrayInputStream(new byte[0]);
        }

        @Override
        public Boolean parse(InputStream ignored) {
          return true;
        }
      };

  /** A request that every role may send to every coordinator. */
  private static final MethodDescriptor<Boolean, Boolean> HELLO =
      MethodDescriptor.newBuilder(EMPTY_MESSAGE, EMPTY_MESSAGE)
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("baton.v1.AdminService/Hello")
          .build();

  private final Set<TokenStream<?, ?>> streams = ConcurrentHashMap.newKeySet();
  private final Set<Channel> probed = ConcurrentHashMap.newKeySet();
  private volatile String rejectedToken = "";

  void add(TokenStream<?, ?> stream) {
    streams.add(stream);
  }

  void remove(TokenStream<?, ?> stream) {
    streams.remove(stream);
  }

  /**
   * Starts to move the streams that use another token than the current one. Does not block. Call it
   * regularly, because a coordinator may not know the token yet.
   */
  void moveTo(String token, Consumer<String> warning) {
    for (TokenStream<?, ?> stream : streams) {
      if (!stream.uses(token) && probed.add(stream.channel())) {
        probe(stream.channel(), token, warning);
      }
    }
  }

  private void probe(Channel channel, String token, Consumer<String> warning) {
    ClientCall<Boolean, Boolean> call =
        channel.newCall(
            HELLO, CallOptions.DEFAULT.withDeadlineAfter(PROBE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
              streams.stream()
                  .filter(stream -> stream.channel().equals(channel) && !stream.uses(token))
                  .forEach(TokenStream::interrupt);
            } else if (isRejection(status) && !token.equals(rejectedToken)) {
              rejectedToken = token;
              warning.accept(
                  "the coordinator at "
                      + channel.authority()
                      + " rejects the new token, so open streams keep the previous one; check the token file");
            }
            probed.remove(channel);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(true);
    call.halfClose();
  }

  private static boolean isRejection(Status status) {
    return status.getCode() == Status.Code.UNAUTHENTICATED
        || status.getCode() == Status.Code.PERMISSION_DENIED;
  }
}
