package io.baton.coordinator.rpc.relay;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.baton.coordinator.rpc.auth.ClientOrigin;
import io.baton.internal.v1.RelayClose;
import io.baton.internal.v1.RelayFrame;
import io.baton.internal.v1.RelayMetadata;
import io.baton.internal.v1.RelayOpen;
import io.baton.tls.Dialer;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.Status;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Converts the events of a gRPC call to and from the frames of relay.proto. */
final class RelayCodec {
  static final RelayFrame HALF_CLOSE = RelayFrame.newBuilder().setHalfClose(true).build();

  private RelayCodec() {}

  static RelayFrame open(
      String method, Metadata headers, ClientOrigin origin, @Nullable Deadline deadline) {
    RelayOpen.Builder open =
        RelayOpen.newBuilder()
            .setMethod(method)
            .setHeaders(encode(headers, origin.tls()))
            .setAddress(origin.address())
            .setTls(origin.tls());
    if (deadline != null) {
      open.setTimeoutMillis(deadline.timeRemaining(TimeUnit.MILLISECONDS));
    }
    try {
      for (X509Certificate certificate : origin.certificates()) {
        open.addCertificates(ByteString.copyFrom(certificate.getEncoded()));
      }
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("cannot encode a verified certificate", e);
    }
    return RelayFrame.newBuilder().setOpen(open).build();
  }

  static ClientOrigin origin(RelayOpen open) throws CertificateException {
    if (!open.getAddress().matches("[!-~]{0,128}")) {
      throw new IllegalArgumentException("the client's address is not fit for the audit log");
    }
    List<X509Certificate> chain = new ArrayList<>();
    for (ByteString encoded : open.getCertificatesList()) {
      chain.add(
          (X509Certificate)
              CertificateFactory.getInstance("X.509").generateCertificate(encoded.newInput()));
    }
    return new ClientOrigin(open.getAddress(), open.getTls(), List.copyOf(chain));
  }

  /** Fields that this version does not know are preserved. */
  static RelayFrame message(Object message) {
    return RelayFrame.newBuilder().setMessage(((MessageLite) message).toByteString()).build();
  }

  static RelayFrame headers(Metadata headers) {
    return RelayFrame.newBuilder().setHeaders(encode(headers, false)).build();
  }

  static RelayFrame close(Status status, Metadata trailers) {
    RelayClose.Builder close =
        RelayClose.newBuilder()
            .setCode(status.getCode().value())
            .setTrailers(encode(trailers, false));
    Optional.ofNullable(status.getDescription()).ifPresent(close::setDescription);
    return RelayFrame.newBuilder().setClose(close).build();
  }

  static Status status(RelayClose close) {
    Status status = Status.fromCodeValue(close.getCode());
    return close.hasDescription() ? status.withDescription(close.getDescription()) : status;
  }

  /** Encodes Baton's own keys. The others belong to the transport of one hop. */
  private static RelayMetadata encode(Metadata metadata, boolean withToken) {
    RelayMetadata.Builder encoded = RelayMetadata.newBuilder();
    for (String name : metadata.keys()) {
      if (name.matches("baton-[a-z0-9-]+")
          || (withToken && name.equals(Dialer.AUTHORIZATION.name()))) {
        encoded.putValues(
            name,
            name.endsWith(Metadata.BINARY_HEADER_SUFFIX)
                ? ByteString.copyFrom(metadata.get(binaryKey(name)))
                : ByteString.copyFromUtf8(metadata.get(textKey(name))));
      }
    }
    return encoded.build();
  }

  static Metadata decode(RelayMetadata encoded) {
    Metadata metadata = new Metadata();
    encoded
        .getValuesMap()
        .forEach((name, value) -> {
          if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
            metadata.put(binaryKey(name), value.toByteArray());
          } else {
            metadata.put(textKey(name), value.toStringUtf8());
          }
        });
    return metadata;
  }

  private static Metadata.Key<byte[]> binaryKey(String name) {
    return Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
  }

  private static Metadata.Key<String> textKey(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }
}
