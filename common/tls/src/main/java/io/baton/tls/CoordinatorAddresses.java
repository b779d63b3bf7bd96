package io.baton.tls;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Coordinators' API addresses as people write them: one by one or several in one string, with
 * commas and spaces in between; {@code host}, {@code host:port} or {@code http://host:port/}; an
 * IPv6 address in brackets. The agent, the watch and the command all read them here.
 */
public final class CoordinatorAddresses {
  /** Where a coordinator's API listens unless told otherwise. */
  private static final int DEFAULT_PORT = 7000;

  /** An IPv6 address without brackets is taken where its port follows. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:http://)?"
              + "(?:(?:(?<name>[A-Za-z0-9._-]+)"
              + "|\\[(?<quoted>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(?:%[A-Za-z0-9._]+)?)])"
              + "(?::(?<port>[0-9]{1,5}))?"
              + "|(?<bare>[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*):(?<itsPort>[0-9]{1,5}))"
              + "/?");

  private CoordinatorAddresses() {}

  /**
   * Reads them all as host:port, each once.
   *
   * @throws IllegalArgumentException there is none, or one is wrong; the message says which
   */
  public static List<String> parse(Collection<? extends @Nullable String> texts) {
    Set<String> addresses = new LinkedHashSet<>();
    for (String text : texts) {
      addresses.addAll(parse(text));
    }
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("no address given: write HOST:PORT, for example n1:7000");
    }
    return List.copyOf(addresses);
  }

  /** As above, for a builder's endpoints, which the message names. */
  public static List<String> ofBuilder(Collection<? extends @Nullable String> texts) {
    try {
      return parse(texts);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("endpoints: " + e.getMessage(), e);
    }
  }

  private static List<String> parse(@Nullable String text) {
    if (text == null) {
      throw new IllegalArgumentException(
          "an address is null: is the variable or property that it comes from set?");
    }
    List<String> addresses = new ArrayList<>();
    for (String part : text.split("[,\\s]+", -1)) {
      if (!part.isEmpty()) {
        addresses.add(parseOne(part));
      }
    }
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException(
          "'" + text + "' holds no address: write HOST:PORT, for example n1:7000");
    }
    return addresses;
  }

  private static String parseOne(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches()) {
      throw wrong(text);
    }
    boolean bare = parts.group("bare") != null;
    String v6 = bare ? parts.group("bare") : parts.group("quoted");
    String digits = parts.group(bare ? "itsPort" : "port");
    int port = digits == null ? DEFAULT_PORT : Integer.parseInt(digits);
    String address = (v6 == null ? parts.group("name") : "[" + v6 + "]") + ":" + port;
    if (port < 1 || port > 65_535 || !isKnownToGrpc(address)) {
      throw wrong(text);
    }
    return address;
  }

  /** It wants a URI with a host: no underscores, for one, no a..b and no [:::]. */
  private static boolean isKnownToGrpc(String address) {
    try {
      return new URI("//" + address).getHost() != null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static IllegalArgumentException wrong(String text) {
    String why =
        text.startsWith("https://")
            ? "' asks for TLS, which coordinators do not speak: write HOST:PORT"
            : "' is not an address: write HOST:PORT, for example n1:7000";
    return new IllegalArgumentException("'" + text + why);
  }
}
