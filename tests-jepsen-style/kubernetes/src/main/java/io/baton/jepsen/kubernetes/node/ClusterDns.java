package io.baton.jepsen.kubernetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A DNS server for the A records of Services, and of the pods behind headless Services. Like
 * CoreDNS, it derives them from the ready endpoints in EndpointSlices. It has no cache.
 */
final class ClusterDns {
  private static final int HEADER_BYTES = 12;
  private static final short TYPE_A = 1;
  private static final short CLASS_INTERNET = 1;
  private static final int AUTHORITATIVE_RESPONSE = 0x8580;
  private static final int NO_SUCH_NAME = 3;
  private static final short POINTER_TO_QUESTION = (short) (0xC000 | HEADER_BYTES);
  private static final int TTL_SECONDS = 5;
  private static final Pattern NAME =
      Pattern.compile("(?:([^.]+)\\.)?([^.]+)\\.([^.]+)\\.svc\\.cluster\\.local\\.");

  private final ClusterView view;

  ClusterDns(ClusterView view) {
    this.view = view;
  }

  /** Returns the resolv.conf of a pod in the namespace. */
  static String resolverConfiguration(String server, String namespace) {
    return """
        search %s.svc.cluster.local svc.cluster.local cluster.local
        nameserver %s
        options ndots:5
        """
        .formatted(namespace, server);
  }

  void listen(String address) throws IOException {
    DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address, 53));
    Background.repeat(
        "dns",
        Duration.ZERO,
        () -> {
          DatagramPacket packet = new DatagramPacket(new byte[4096], 4096);
          socket.receive(packet);
          packet.setLength(answer(ByteBuffer.wrap(packet.getData())));
          socket.send(packet);
        });
  }

  /** Turns the query into its response, and returns the response's length. */
  private int answer(ByteBuffer message) throws IOException {
    StringBuilder name = new StringBuilder();
    message.position(HEADER_BYTES);
    for (int length = message.get(); length > 0; length = message.get()) {
      byte[] label = new byte[length];
      message.get(label);
      name.append(new String(label, UTF_8).toLowerCase(Locale.ROOT)).append('.');
    }
    List<String> addresses = resolve(name.toString());
    List<String> answers = message.getShort() == TYPE_A ? addresses : List.of();
    message.putShort(CLASS_INTERNET);
    message.putShort(
        2, (short) (AUTHORITATIVE_RESPONSE | (addresses.isEmpty() ? NO_SUCH_NAME : 0)));
    message.putShort(6, (short) answers.size()).putInt(8, 0);
    for (String address : answers) {
      message.putShort(POINTER_TO_QUESTION).putShort(TYPE_A).putShort(CLASS_INTERNET);
      message
          .putInt(TTL_SECONDS)
          .putShort((short) 4)
          .put(InetAddress.getByName(address).getAddress());
    }
    return message.position();
  }

  private List<String> resolve(String name) {
    Matcher parts = NAME.matcher(name);
    Service service =
        parts.matches() ? view.services().getByKey(parts.group(3) + "/" + parts.group(2)) : null;
    if (service == null) {
      return List.of();
    }
    String host = parts.group(1);
    if (host == null && ClusterView.hasClusterIp(service)) {
      return List.of(service.getSpec().getClusterIP());
    }
    return view.slices().list().stream()
        .filter(slice -> belongsTo(slice.getMetadata(), service.getMetadata()))
        .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
        .filter(endpoint -> !Boolean.FALSE.equals(endpoint.getConditions().getReady()))
        .filter(endpoint -> host == null || host.equals(endpoint.getHostname()))
        .flatMap(endpoint -> endpoint.getAddresses().stream())
        .toList();
  }

  private static boolean belongsTo(ObjectMeta slice, ObjectMeta service) {
    return service.getNamespace().equals(slice.getNamespace())
        && service.getName().equals(slice.getLabels().get("kubernetes.io/service-name"));
  }
}
