package io.baton.tls;

import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.function.Supplier;

/**
 * A stream that {@link OpenStreams} can interrupt from any thread. To its owner, the interruption
 * looks like a broken connection. So does the rejection of a token that has been replaced since.
 */
final class TokenStream<Q, A> extends ForwardingClientCall<Q, A> {
  private static final Status REPLACED =
      Status.UNAVAILABLE.withDescription("reconnecting with the new token");

  private final Credentials credentials;
  private final Channel channel;
  private final String token;
  private final Context ownerContext = Context.current();

  /** Unlike {@link ClientCall#cancel}, cancelling a context is safe while the owner is sending. */
  private final Context.CancellableContext callContext = ownerContext.withCancellation();

  private final ClientCall<Q, A> call;
  private volatile boolean interrupted;

  /**
   * Creates the stream.
   *
   * @param channel the stream's channel, which attaches the current token to a new call
   * @param token the token that {@code newCall} presents
   */
  TokenStream(
      Credentials credentials, Channel channel, String token, Supplier<ClientCall<Q, A>> newCall) {
    this.credentials = credentials;
    this.channel = channel;
    this.token = token;
    Context previous = callContext.attach();
    try {
      this.call = newCall.get();
    } finally {
      callContext.detach(previous);
    }
  }

  Channel channel() {
    return channel;
  }

  boolean uses(String other) {
    return token.equals(other);
  }

  void interrupt() {
    interrupted = true;
    callContext.close();
  }

  @Override
  protected ClientCall<Q, A> delegate() {
    return call;
  }

  /**
   * Runs the listener in the owner's context, so that the calls that it starts outlive this one.
   */
  @Override
  public void start(Listener<A> listener, Metadata requestHeaders) {
    credentials.openStreams().add(this);
    super.start(
        new Listener<>() {
          @Override
          public void onHeaders(Metadata headers) {
            ownerContext.run(() -> listener.onHeaders(headers));
          }

          @Override
          public void onMessage(A message) {
            ownerContext.run(() -> listener.onMessage(message));
          }

          @Override
          public void onReady() {
            ownerContext.run(listener::onReady);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            credentials.openStreams().remove(TokenStream.this);
            callContext.close();
            boolean replaced =
                status.getCode() == Status.Code.UNAUTHENTICATED
                    ? !uses(credentials.token())
                    : status.getCode() == Status.Code.CANCELLED && interrupted;
            ownerContext.run(() ->
                listener.onClose(
                    replaced ? REPLACED : status, replaced ? new Metadata() : trailers));
          }
        },
        requestHeaders);
  }
}
