package io.baton.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Tests a certificate with a TLS handshake in memory. The JDK parses the files, but connections use
 * BoringSSL, which supports fewer key types. Only a handshake shows that a certificate works.
 */
public final class TrialHandshake {
  /** Several TLS records. A longer flight is sent in parts. */
  private static final int BUFFER_BYTES = 64 * 1024;

  private static final int MAX_ROUNDS = 100;

  private TrialHandshake() {}

  /**
   * Tests the keys in the TLS stack of the API and HTTP ports. Trust is not checked, because a
   * client's certificate may come from a CA that only the server trusts.
   */
  static void check(Keys keys) throws CertificateException {
    Deque<Object> resources = new ArrayDeque<>();
    try {
      SslContextBuilder client =
          ClientContext.builder(keys).trustManager(InsecureTrustManagerFactory.INSTANCE);
      SslContextBuilder server =
          GrpcSslContexts.configure(TlsOrPlain.server(keys)).clientAuth(ClientAuth.REQUIRE);
      run(engine(client, resources), engine(server, resources));
    } catch (SSLException e) {
      throw failure(e, "use an EC key on P-256 or P-384, or an RSA key of at least 2048 bits");
    } finally {
      resources.forEach(ReferenceCountUtil::release);
    }
  }

  /**
   * Returns whether a client that connects to the host would reject the certificate only because it
   * is not valid for that name or address.
   */
  public static boolean lacksHost(Keys keys, String host) {
    return !connects(keys, host, "HTTPS") && connects(keys, host, "");
  }

  private static boolean connects(Keys keys, String host, String identification) {
    Deque<Object> resources = new ArrayDeque<>();
    try {
      SslContext context = ClientContext.builder(keys).build();
      resources.push(context);
      SSLEngine client = context.newEngine(UnpooledByteBufAllocator.DEFAULT, host, 1);
      resources.push(client);
      run(
          client,
          engine(GrpcSslContexts.configure(TlsOrPlain.server(keys)), resources),
          identification);
      return true;
    } catch (SSLException | IllegalArgumentException rejected) {
      return false;
    } finally {
      resources.forEach(ReferenceCountUtil::release);
    }
  }

  /** Returns whether the key has one of the usual types and sizes. */
  static boolean isCommon(PublicKey key) {
    return (key instanceof ECKey ec
            && Set.of(256, 384).contains(ec.getParams().getOrder().bitLength()))
        || (key instanceof RSAKey rsa
            && Set.of(2048, 3072, 4096).contains(rsa.getModulus().bitLength()));
  }

  private static SSLEngine engine(SslContextBuilder builder, Deque<Object> resources)
      throws SSLException {
    SslContext context = builder.build();
    resources.push(context);
    SSLEngine engine = context.newEngine(UnpooledByteBufAllocator.DEFAULT);
    resources.push(engine);
    return engine;
  }

  /**
   * Completes a handshake between two new engines. Host names are not verified.
   *
   * @throws SSLException if either side rejects the handshake
   */
  public static void run(SSLEngine client, SSLEngine server) throws SSLException {
    run(client, server, "");
  }

  private static void run(SSLEngine client, SSLEngine server, String identification)
      throws SSLException {
    SSLParameters parameters = client.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(identification);
    client.setSSLParameters(parameters);
    ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
    ByteBuffer plaintext = ByteBuffer.allocate(BUFFER_BYTES);
    client.beginHandshake();
    server.beginHandshake();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      step(client, toClient, toServer, plaintext);
      step(server, toServer, toClient, plaintext);
      if (isConnected(client) && isConnected(server)) {
        return;
      }
    }
    throw new SSLException("the handshake did not complete");
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plaintext)
      throws SSLException {
    if (in.position() > 0) {
      engine.unwrap(in.flip(), plaintext);
      in.compact();
    }
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
    engine.wrap(ByteBuffer.allocate(0), out);
  }

  private static boolean isConnected(SSLEngine engine) {
    return engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING
        && !engine.isOutboundDone()
        && Keys.peerCertificates(engine.getSession()).length > 0;
  }

  /**
   * Returns the refusal of a certificate, with the root cause of the failed handshake and the given
   * advice.
   */
  public static CertificateException failure(SSLException failure, String advice) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return new CertificateException(
        "a TLS handshake with this certificate failed (" + cause.getMessage() + "); " + advice,
        failure);
  }
}
