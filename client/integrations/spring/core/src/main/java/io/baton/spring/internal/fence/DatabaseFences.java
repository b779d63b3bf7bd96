package io.baton.spring.internal.fence;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.fence.FencedException;
import io.baton.fence.jdbc.Fence;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FencingToken;
import java.lang.reflect.InvocationHandler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the fences of one {@code DataSource} bean, and claims epochs in all of its {@linkplain
 * TargetDatabase targets}. There is one fence for each resource. It makes the claims in all
 * targets, so it knows their tables, and refuses a transaction that reaches any other. Thread-safe.
 */
final class DatabaseFences {
  /** How long a database may take to give a connection before it counts as unreachable. */
  static final Duration QUICKLY = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(JdbcFencing.class);

  /** The target in which this thread is claiming an epoch. */
  private static final ThreadLocal<DataSource> CLAIMING = new ThreadLocal<>();

  private record Claim(long epoch, Set<TargetDatabase> targets) {}

  private interface Step {
    void run(TargetDatabase target) throws SQLException;
  }

  private final String beanName;
  private final DataSource database;
  private final Supplier<ConfiguredGroups> groups;
  private final boolean createTable;
  private final FenceThreads threads = new FenceThreads();
  private final Map<String, Fence> fences = new ConcurrentHashMap<>();
  private final Map<String, Claim> claims = new ConcurrentHashMap<>();
  private final Map<DataSource, TargetDatabase> known = new ConcurrentHashMap<>();

  /**
   * Creates the fences for {@code database}, which must be the data source without the fencing
   * proxy.
   */
  DatabaseFences(
      String beanName,
      DataSource database,
      Supplier<ConfiguredGroups> groups,
      boolean createTable) {
    this.beanName = beanName;
    this.database = database;
    this.groups = groups;
    this.createTable = createTable;
  }

  /** Returns whether the bean is, or wraps, a routing data source. */
  boolean routes() {
    return !known.containsKey(database);
  }

  private List<TargetDatabase> targets() {
    Map<DataSource, String> present = RoutedTargets.of(beanName, database);
    known.keySet().retainAll(present.keySet());
    return present.entrySet().stream()
        .map(
            each ->
                known.computeIfAbsent(
                    each.getKey(), source -> new TargetDatabase(each.getValue(), source, threads)))
        .toList();
  }

  /** Returns the fence of a token's resource. Its holder is this instance's member id. */
  Fence of(FencingToken token) {
    return fences.computeIfAbsent(token.resource(), resource -> newFence(claimingOrBean(), token));
  }

  private Fence newFence(DataSource source, FencingToken token) {
    return new Fence(source, token.resource(), groups.get().named(token.group(), token).member());
  }

  private DataSource claimingOrBean() {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            JdbcProxies.forward(
                proxy, Objects.requireNonNullElse(CLAIMING.get(), database), method, arguments);
    return JdbcProxies.create(DataSource.class, handler);
  }

  /** Creates and verifies the tables. */
  void prepare() throws SQLException {
    onWritable(targets(), target -> target.prepare(createTable));
  }

  /** Throws unless every target, except for read replicas, gives a connection within the limit. */
  void requireReachable(Duration limit) throws SQLException {
    List<TargetDatabase> targets = targets();
    for (TargetDatabase target : targets) {
      if (!target.isReadOnly() || targets.size() == 1) {
        target.requireReachable(limit);
      }
    }
  }

  /** Claims the epoch in every target. See {@code TransactionFencing.claim}. */
  void claim(FencingToken token, boolean failFast) throws SQLException {
    // A superseded epoch is refused by an old target before it can be claimed in a new one.
    Set<TargetDatabase> old =
        claims.getOrDefault(token.resource(), new Claim(0, Set.of())).targets();
    List<TargetDatabase> targets =
        targets().stream().sorted(Comparator.comparing(target -> !old.contains(target))).toList();
    Future<?> claim = threads.start(() -> onWritable(targets, target -> claimIn(target, token)));
    while (!FenceThreads.await(claim, QUICKLY)) {
      if (failFast) {
        requireReachable(QUICKLY);
      }
    }
    claims.merge(
        token.resource(),
        new Claim(token.epoch(), Set.copyOf(targets)),
        (one, other) -> one.epoch() > other.epoch() ? one : other);
  }

  /** Repeats the claims of these tokens if the router has gained a target since then. */
  void claimInAddedTargets(List<FencingToken> tokens) throws SQLException {
    for (FencingToken token : tokens) {
      Claim claim = claims.get(token.resource());
      if (routes() && claim != null && !claim.targets().containsAll(targets())) {
        claim(token, false);
      }
    }
  }

  private void claimIn(TargetDatabase target, FencingToken token) throws SQLException {
    target.prepare(createTable);
    CLAIMING.set(target.source());
    try {
      of(token).claim(token.epoch());
    } catch (FencedException e) {
      BackgroundLog.submit(
          () ->
              LOG.warn(
                  "Cannot claim the fence on {}: {}. If this repeats, another cluster (such as a"
                      + " development server) has used this database. Once none of that cluster's members"
                      + " is running, delete the row '{}' from baton_fence and restart this application",
                  target.name(),
                  e.getMessage(),
                  token.resource()));
      throw e;
    } finally {
      CLAIMING.remove();
    }
  }

  /** Skips read replicas, even while they are down. At least one target must be writable. */
  private static void onWritable(List<TargetDatabase> targets, Step step) throws SQLException {
    int skipped = 0;
    for (TargetDatabase target : targets) {
      try {
        if (target.isReadOnly() && targets.size() > 1) {
          target.requireReachable(QUICKLY);
        }
        target.write(() -> step.run(target));
      } catch (SQLException e) {
        if (!target.isReadOnly() || ++skipped == targets.size()) {
          throw e;
        }
      }
    }
  }

  /** Asks the databases whether a newer epoch has caused the failure. */
  Optional<FencedException> explain(Throwable failure, FencingToken token) {
    Optional<FencedException> fenced = of(token).explain(failure, token.epoch());
    if (fenced.isPresent() || !routes()) {
      return fenced;
    }
    // A successor claims in every target, so one that is writable is enough.
    return known.values().stream()
        .filter(target -> !target.isReadOnly())
        .findFirst()
        .flatMap(target -> newFence(target.source(), token).explain(failure, token.epoch()));
  }
}
