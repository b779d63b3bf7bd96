package io.baton.grpc;

import io.baton.agent.watch.GroupWatch;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes channels that lead to whoever is active: {@code baton:///orders} for a group, {@code
 * baton:///orders/3} for one of its slots. Found by gRPC where this library is on the class path;
 * it asks the coordinators that {@code BATON_ENDPOINTS} names, or those in the target: {@code
 * baton://n1:7000,n2:7000/orders}.
 *
 * <p>While nobody is active calls fail with UNAVAILABLE at once, or wait where they are {@code
 * withWaitForReady}.
 */
public final class BatonNameResolverProvider extends NameResolverProvider {
  private static final int PRIORITY = 5;

  /** For gRPC. */
  public BatonNameResolverProvider() {}

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return PRIORITY;
  }

  @Override
  public String getDefaultScheme() {
    return "baton";
  }

  @Override
  public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
    return List.of(InetSocketAddress.class);
  }

  @Override
  public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
    if (!getDefaultScheme().equals(target.getScheme())) {
      return null;
    }
    String authority = target.getRawAuthority();
    String endpoints =
        authority != null && !authority.isEmpty()
            ? authority
            : System.getenv().getOrDefault("BATON_ENDPOINTS", "127.0.0.1:7000");
    String[] path = String.valueOf(target.getPath()).split("/", -1);
    if (path.length < 2 || path.length > 3 || path[1].isEmpty()) {
      throw new IllegalArgumentException(target + ": write baton:///GROUP or baton:///GROUP/SLOT");
    }
    int slot = path.length == 3 ? Integer.parseInt(path[2]) : 0;
    return new ActiveResolver(
        path[1],
        slot,
        listener ->
            GroupWatch.builder().endpoints(endpoints).group(path[1]).listener(listener).open(),
        args.getSynchronizationContext());
  }
}
