package io.baton.fence.jdbc;

import io.baton.fence.internal.FenceLock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * The fences of any number of resources in one database. Thread-safe.
 *
 * <p>This class is public only for Baton's Spring starter. Applications use {@link GrantFence}.
 */
public final class ResourceFences {
  /** Lock names are unbounded. An evicted fence is created again, as after a restart. */
  private static final int MAX_FENCES = 10_000;

  private final FencedResource.Database database;

  /** By resource, with the least recently used one first. Guarded by this object. */
  private final Map<String, Fence> fences = new LinkedHashMap<>(16, 0.75f, true);

  /** Creates the fences. The parameters mean the same as those of a {@link Fence}. */
  public ResourceFences(DataSource database, Duration gracePeriod, Duration timeout) {
    this.database = new FencedResource.Database(database, gracePeriod, timeout);
  }

  /** Returns the fence of a resource. The holder is asked for only if the fence is new. */
  public synchronized Fence of(String resource, Supplier<String> holder) {
    Fence fence = fences.computeIfAbsent(resource, key -> new Fence(database, key, holder.get()));
    if (fences.size() > MAX_FENCES) {
      fences.remove(fences.keySet().iterator().next());
    }
    return fence;
  }

  /** Returns a lock that one connection can acquire for an epoch. */
  public static FenceLock newLock(Fence fence, long epoch) {
    return fence.newLock(epoch);
  }
}
