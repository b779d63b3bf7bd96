package io.baton.agent.health;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.baton.files.internal.GroupKey;
import io.baton.files.internal.HttpOptions;
import io.baton.tls.CredentialFiles;
import io.baton.tls.Pem;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Sends one HTTP/1.1 request on a new connection, which an interrupt closes. The JDK's client
 * cannot set {@code Host}, and its kept connections would hide a server that accepts no new ones.
 */
final class HttpExchange {
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;

  /** The first head that is not an interim response. */
  private static final Pattern HEAD =
      Pattern.compile("(?s)(?:^|\n\r?\n)HTTP/1\\.[01] ([2-9][0-9]{2})(.*?\n)\r?\n");

  private static final Pattern LENGTH = Pattern.compile("(?i)\ncontent-length: *([0-9]{1,9})\\b");
  private static final Pattern LOCATION = Pattern.compile("(?i)\nlocation: *([!-~]+)");

  /** The status is 0 if the server has responded in another protocol. */
  record Response(int status, String location) {}

  private HttpExchange() {}

  private static int portOf(URI uri) {
    return uri.getPort() >= 0 ? uri.getPort() : isTls(uri) ? 443 : 80;
  }

  private static boolean isTls(URI uri) {
    return "https".equalsIgnoreCase(uri.getScheme());
  }

  static Response send(URI uri, HttpOptions options, Map<String, String> headers)
      throws IOException, GeneralSecurityException {
    String body = options.get(GroupKey.BODY);
    StringBuilder request = new StringBuilder(options.method() + " ");
    request.append(uri.getRawPath().isEmpty() ? "/" : uri.getRawPath());
    request.append(uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    request.append(" HTTP/1.1\r\nConnection: close\r\n");
    headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    if (options.mayWrite() || !body.isEmpty()) {
      request.append("Content-Length: " + body.getBytes(UTF_8).length + "\r\n");
    }
    try (SocketChannel channel = SocketChannel.open()) {
      channel.socket().connect(new InetSocketAddress(uri.getHost(), portOf(uri)));
      Socket socket = isTls(uri) ? secure(channel.socket(), uri, options) : channel.socket();
      socket.getOutputStream().write((request + "\r\n" + body).getBytes(UTF_8));
      return read(socket.getInputStream(), options.method().equals("HEAD"));
    }
  }

  /** Waits for the body too, because a server may hang after it has sent the head. */
  private static Response read(InputStream in, boolean headOnly) throws IOException {
    StringBuilder text = new StringBuilder();
    Matcher head = HEAD.matcher(text);
    byte[] buffer = new byte[8_192];
    while (text.length() < MAX_RESPONSE_BYTES
        && !(head.find(0) && (headOnly || hasEnded(head, text.substring(head.end()))))) {
      int count = in.read(buffer);
      if (count < 0 && text.isEmpty()) {
        throw new EOFException();
      } else if (count < 0) {
        break;
      }
      text.append(new String(buffer, 0, count, ISO_8859_1));
    }
    if (!head.find(0)) {
      return new Response(0, "");
    }
    Matcher location = LOCATION.matcher(head.group(2));
    return new Response(Integer.parseInt(head.group(1)), location.find() ? location.group(1) : "");
  }

  /** Some servers keep the connection open, although the request has asked them not to. */
  private static boolean hasEnded(Matcher head, String body) {
    Matcher length = LENGTH.matcher(head.group(2));
    return head.group(1).matches("[23]04")
        || (length.find()
            ? body.length() >= Integer.parseInt(length.group(1))
            : ("\n" + body).endsWith("\n0\r\n\r\n"));
  }

  private static Socket secure(Socket plain, URI uri, HttpOptions options)
      throws IOException, GeneralSecurityException {
    String trust = options.get(GroupKey.TLS_TRUST);
    String name = options.values().getOrDefault(GroupKey.TLS_SERVER_NAME.key(), uri.getHost());
    SSLSocket socket =
        (SSLSocket) context(trust).getSocketFactory().createSocket(plain, name, portOf(uri), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(
        trust.equals(HttpOptions.TRUST_ANY) ? null : "HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  /** Reads the file each time, so that a new CA needs no restart. */
  private static SSLContext context(String trust) throws GeneralSecurityException {
    if (trust.isEmpty()) {
      return SSLContext.getDefault();
    }
    TrustManagerFactory factory = InsecureTrustManagerFactory.INSTANCE;
    if (!trust.equals(HttpOptions.TRUST_ANY)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      try {
        store.load(null, null);
        for (X509Certificate certificate :
            Pem.certificates(CredentialFiles.readPem(Path.of(trust)))) {
          store.setCertificateEntry("ca" + store.size(), certificate);
        }
      } catch (IOException e) {
        throw new GeneralSecurityException(e.toString());
      }
      factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return context;
  }
}
