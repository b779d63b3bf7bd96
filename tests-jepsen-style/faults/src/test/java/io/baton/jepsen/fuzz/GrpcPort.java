package io.baton.jepsen.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.baton.proto.v1.AdminServiceGrpc;
import io.baton.tls.Dialer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.proto.grpc.GrpcProtos;

/**
 * Sends mutated messages to the gRPC methods of a loopback port, each in a separate call.
 * Thread-safe.
 */
final class GrpcPort implements AutoCloseable {
  private static final long OPEN_STREAM_WAIT_MILLIS = 20;
  private static final String LIST_GROUPS =
      AdminServiceGrpc.getListGroupsMethod().getFullMethodName();

  /** gRPC rejects longer headers before they reach Baton. */
  private static final int MAX_HEADER_BYTES = 4_000;

  private final String name;
  private final int port;
  private final PortClient client;
  private final ManagedChannel channel;

  GrpcPort(String name, int port, PortClient client) {
    this.name = name;
    this.port = port;
    this.client = client;
    this.channel =
        client
            .dialer()
            .open(
                NettyChannelBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                    .overrideAuthority("127.0.0.1:" + port)
                    .directExecutor()
                    .disableRetry());
  }

  /** Returns a target for every method of the given services. */
  List<FuzzTarget> methods(ServiceDescriptor... services) {
    return Stream.of(services)
        .flatMap(service -> service.getMethods().stream())
        .map(method -> target(type(method), input -> isAccepted(method, List.of(), input)))
        .toList();
  }

  /**
   * Returns a target for a streaming method that sends valid opening messages before the mutated
   * one. Each call uses its own connection, because gRPC may close the whole connection if invalid
   * Protobuf arrives while the first response is being sent.
   */
  FuzzTarget afterOpening(MethodDescriptor<?, ?> method, Function<byte[], List<Message>> opening) {
    return target(
        type(method),
        input -> {
          try (GrpcPort own = new GrpcPort(name, port, client)) {
            return own.isAccepted(method, opening.apply(input), input);
          }
        });
  }

  private boolean isAccepted(MethodDescriptor<?, ?> method, List<Message> opening, byte[] input) {
    boolean watch = method.getType() == MethodType.SERVER_STREAMING;
    Status status =
        call(method.getFullMethodName(), new Metadata(), opening, input, watch).orElse(Status.OK);
    boolean failed =
        status.getCode() == Status.Code.UNKNOWN
            || status.getCode() == Status.Code.INTERNAL
            || status.getCause() instanceof IOException;
    if (failed && !isDisconnected(status) && parsed(type(method), input).isPresent()) {
      throw new IllegalStateException(method.getFullMethodName() + " returned " + status);
    }
    return status.isOk();
  }

  /**
   * Returns whether a secured port has closed the connection, which it is allowed to do. A status
   * that the server sent has no cause.
   */
  private boolean isDisconnected(Status status) {
    return client.secure()
        && (status.getCause() != null
            || String.valueOf(status.getDescription()).contains("GOAWAY"));
  }

  /**
   * Returns a target that sends a valid call with mutations of the given token. No altered token
   * may be accepted.
   */
  FuzzTarget tokens(String token) {
    return FuzzTarget.of(
        name,
        mutator -> mutator.text(Dialer.BEARER + token),
        input -> {
          String header =
              new String(input, 0, Math.min(input.length, MAX_HEADER_BYTES), ISO_8859_1)
                  .replaceAll("[^ -~]", "?");
          Metadata headers = new Metadata();
          headers.put(Dialer.AUTHORIZATION, header);
          Status status = call(LIST_GROUPS, headers, List.of(), new byte[0], false).orElseThrow();
          boolean hasValidToken = List.of(header.split(" ", -1)).contains(token);
          if (status.isOk()
              ? !hasValidToken
              : status.getCode() == Status.Code.UNKNOWN && !isDisconnected(status)) {
            throw new IllegalStateException("a call with a mutated token returned " + status);
          }
          return status.isOk();
        });
  }

  /** Returns whether a valid call that requires a role succeeds. */
  boolean canListGroups() {
    return call(LIST_GROUPS, new Metadata(), List.of(), new byte[0], false).orElseThrow().isOk();
  }

  private static Message type(MethodDescriptor<?, ?> method) {
    var requests = (PrototypeMarshaller<?>) method.getRequestMarshaller();
    return (Message) Objects.requireNonNull(requests.getMessagePrototype());
  }

  /**
   * Returns a target for every Ratis method. Ratis may reject a message with any status. No message
   * has the real Raft group ID, because Raft trusts any sender that has it.
   *
   * @param separateConnections whether each call uses its own connection, which is needed for a
   *     client that the port disconnects
   */
  List<FuzzTarget> ratisMethods(boolean separateConnections)
      throws IOException, DescriptorValidationException {
    // Ratis shades Protobuf, so its descriptors are copied as bytes.
    FileDescriptor types =
        FileDescriptor.buildFrom(
            FileDescriptorProto.parseFrom(RaftProtos.getDescriptor().toProto().toByteArray()),
            new FileDescriptor[0]);
    return GrpcProtos.getDescriptor().getServices().stream()
        .flatMap(service -> service.getMethods().stream())
        .map(method -> {
          String path = method.getService().getFullName() + "/" + method.getName();
          Message type =
              DynamicMessage.getDefaultInstance(
                  types.findMessageTypeByName(method.getInputType().getName()));
          return target(
              type,
              input ->
                  separateConnections
                      ? ratisAcceptsOnNewConnection(path, input)
                      : ratisAccepts(path, input));
        })
        .toList();
  }

  private boolean ratisAcceptsOnNewConnection(String path, byte[] input) throws IOException {
    try (GrpcPort own = new GrpcPort(name, port, client)) {
      return own.ratisAccepts(path, input);
    }
  }

  private boolean ratisAccepts(String path, byte[] input) throws IOException {
    Status status = call(path, new Metadata(), List.of(), input, false).orElseThrow();
    if (status.getCause() instanceof IOException lost && !isDisconnected(status)) {
      throw lost;
    }
    return status.isOk();
  }

  /**
   * Returns the given targets plus one that sends mutated raw HTTP/2 bytes for a call of {@code
   * method}. The raw target gets a tenth as many messages as the others together.
   */
  List<FuzzTarget> withRawBytes(List<FuzzTarget> methods, String method) {
    List<FuzzTarget> all = new ArrayList<>();
    methods.forEach(target -> all.add(target.withWeight(10)));
    all.add(RawPort.grpc(name + ", raw", client, port, method).withWeight(methods.size()));
    return all;
  }

  private FuzzTarget target(Message type, FuzzTarget.Reader reader) {
    return FuzzTarget.of(
        name,
        mutator -> {
          // Do not use a cached sample: a request with a known ID would only get the stored
          // response again.
          byte[] input = mutator.mutated(Samples.of(type, mutator));
          return parsed(type, input)
              .flatMap(message ->
                  Optional.of(withLocalAddresses(message)).filter(other -> !other.equals(message)))
              .map(Message::toByteArray)
              .orElse(input);
        },
        reader);
  }

  /**
   * Replaces every address in the message with the address of this port, because a coordinator
   * connects to any coordinator that a request adds.
   */
  private Message withLocalAddresses(Message message) {
    Message.Builder builder = message.toBuilder();
    message
        .getAllFields()
        .forEach((field, value) -> builder.setField(field, withLocalAddresses(field, value)));
    return builder.build();
  }

  private Object withLocalAddresses(FieldDescriptor field, Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(item -> withLocalAddresses(field, item)).toList();
    }
    if (value instanceof Message message) {
      return withLocalAddresses(message);
    }
    boolean address =
        value instanceof String && field.getName().toLowerCase(Locale.ROOT).endsWith("address");
    return address ? "127.0.0.1:" + port : value;
  }

  private static Optional<Message> parsed(Message type, byte[] input) {
    try {
      return Optional.of(type.getParserForType().parseFrom(input));
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  /**
   * Makes a call and returns its final status. If the call may stay open, the method waits only
   * briefly and returns empty on timeout. Otherwise it waits indefinitely, and {@link FuzzCampaign}
   * reports a hang.
   */
  private Optional<Status> call(
      String path, Metadata headers, List<Message> opening, byte[] input, boolean mayStayOpen) {
    ClientCall<byte[], byte[]> call =
        channel.newCall(
            MethodDescriptor.newBuilder(new ByteArrayMarshaller(), new ByteArrayMarshaller())
                .setFullMethodName(path)
                .setType(MethodType.UNKNOWN)
                .build(),
            CallOptions.DEFAULT);
    CompletableFuture<Optional<Status>> end = new CompletableFuture<>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(byte[] response) {
            if (mayStayOpen) {
              end.complete(Optional.of(Status.OK));
            }
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(Optional.of(status));
          }
        },
        headers);
    call.request(Integer.MAX_VALUE);
    opening.forEach(message -> call.sendMessage(message.toByteArray()));
    call.sendMessage(input);
    call.halfClose();
    Optional<Status> status =
        (mayStayOpen
                ? end.completeOnTimeout(
                    Optional.empty(), OPEN_STREAM_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                : end)
            .join();
    call.cancel("no more responses are needed", null);
    if (client.secure() && channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.enterIdle(); // otherwise the next messages would fail without being sent
    }
    return status;
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  private static final class ByteArrayMarshaller implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] bytes) {
      return new ByteArrayInputStream(bytes);
    }

    @Override
    public byte[] parse(InputStream in) {
      try {
        return in.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
