package io.baton.spring.internal.fence;

import io.baton.agent.runtime.BackgroundLog;
import io.baton.fence.FencedException;
import io.baton.fence.internal.JdbcProxies;
import io.baton.fence.jdbc.Fence;
import io.baton.fence.jdbc.ResourceFences;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.FencingToken;
import java.lang.reflect.InvocationHandler;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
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

  /**
   * A transaction that began before its lock was taken can outlast the release, and its holder is
   * then healthy. So the next holder waits longer than a promotion does.
   */
  private static final Duration LOCK_GRACE_PERIOD = Duration.ofSeconds(2);

  /** Lock names are unbounded. A claim that was forgotten is made again. */
  private static final int MAX_CLAIMS = 20_000;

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
  private final ResourceFences leaseFences;
  private final ResourceFences lockFences;
  private volatile boolean mayBeFencedByTargets = true;

  /** By resource, with the least recently used one first. Guarded by this object. */
  private final Map<String, Claim> claims = new LinkedHashMap<>(16, 0.75f, true);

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
    this.leaseFences =
        new ResourceFences(claimingOrBean(database), Fence.GRACE_PERIOD, Fence.TIMEOUT);
    this.lockFences =
        new ResourceFences(claimingOrBean(database), LOCK_GRACE_PERIOD, Fence.TIMEOUT);
  }

  /** Finds the fences of a fenced bean, also behind wrappers. */
  static Optional<DatabaseFences> behind(DataSource source) {
    try {
      return source.isWrapperFor(DatabaseFences.class)
          ? Optional.of(source.unwrap(DatabaseFences.class))
          : Optional.empty();
    } catch (SQLException | RuntimeException opaque) {
      // A router throws if the thread has no lookup key.
      return Optional.empty();
    }
  }

  /** Returns whether the bean only wraps other fenced beans, so that its connections are fenced. */
  boolean isFencedByTargets() {
    // A connection that is fenced twice is only slower, so a negative answer is final.
    if (mayBeFencedByTargets) {
      mayBeFencedByTargets = RoutedTargets.allMatch(database, target -> behind(target).isPresent());
    }
    return mayBeFencedByTargets;
  }

  DataSource database() {
    return database;
  }

  String beanName() {
    return beanName;
  }

  /** Returns whether the bean is, or wraps, a routing data source. */
  boolean routes() {
    return !known.containsKey(database);
  }

  private List<TargetDatabase> targets() {
    Map<DataSource, String> present = RoutedTargets.of(beanName, database);
    known.keySet().retainAll(present.keySet());
    return present.entrySet().stream()
        .map(each ->
            known.computeIfAbsent(
                each.getKey(), source -> new TargetDatabase(each.getValue(), source, threads)))
        .toList();
  }

  /** Returns the fence of a token's resource. Its holder is this instance's member id. */
  Fence of(FencingToken token) {
    return (token.isOfLock() ? lockFences : leaseFences)
        .of(token.resource(), () -> holderOf(token));
  }

  /** The application can join further groups through its agent. */
  private String holderOf(FencingToken token) {
    return groups.get().all().stream()
        .filter(each -> each.group().equals(token.group()))
        .findFirst()
        .orElseGet(groups.get()::defaultGroup)
        .member();
  }

  private static DataSource claimingOrBean(DataSource database) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            JdbcProxies.forward(
                proxy, Objects.requireNonNullElse(CLAIMING.get(), database), method, arguments);
    return JdbcProxies.create(DataSource.class, handler);
  }

  /** Creates and verifies the tables. Returns false if that takes longer than the limit. */
  boolean prepare(Duration limit) throws SQLException {
    List<TargetDatabase> targets = targets();
    return FenceThreads.await(
        threads.start(() -> onWritable(targets, target -> target.prepare(createTable))), limit);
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
    Claim latest = latestClaim(token);
    Set<TargetDatabase> old = latest == null ? Set.of() : latest.targets();
    List<TargetDatabase> targets =
        targets().stream().sorted(Comparator.comparing(target -> !old.contains(target))).toList();
    Future<?> claim = threads.start(() -> onWritable(targets, target -> claimIn(target, token)));
    while (!FenceThreads.await(claim, QUICKLY)) {
      if (failFast) {
        requireReachable(QUICKLY);
      }
    }
    remember(token, targets);
  }

  private synchronized @Nullable Claim latestClaim(FencingToken token) {
    return claims.get(token.resource());
  }

  private synchronized void remember(FencingToken token, List<TargetDatabase> targets) {
    claims.merge(
        token.resource(),
        new Claim(token.epoch(), Set.copyOf(targets)),
        (one, other) -> one.epoch() > other.epoch() ? one : other);
    if (claims.size() > MAX_CLAIMS) {
      claims.remove(claims.keySet().iterator().next());
    }
  }

  /** Returns whether the epoch, or a later one, is claimed in every present target. */
  boolean isClaimed(FencingToken token) {
    Claim claim = latestClaim(token);
    return claim != null
        && claim.epoch() >= token.epoch()
        && (!routes() || claim.targets().containsAll(targets()));
  }

  /** Claims the epochs that are new, or that a target which the router has gained lacks. */
  void claimUnlessClaimed(List<FencingToken> tokens) throws SQLException {
    for (FencingToken token : tokens) {
      if (!isClaimed(token)) {
        claimUnlessReplica(token);
      }
    }
  }

  /**
   * Claims an epoch that the thread has got after it took the connection, unless the connection's
   * own check can. That needs no second connection, but it reaches only one target, creates no
   * table, and claims nothing in a read-only transaction, whose reads must follow the claim too.
   */
  void claimUnlessCheckCan(Connection connection, FencingToken token) throws SQLException {
    TargetDatabase only = known.get(database);
    if (!isClaimed(token) && (only == null || !only.isPrepared() || connection.isReadOnly())) {
      claimUnlessReplica(token);
    }
  }

  /** Work may read from a replica. If that becomes writable, a transaction's check claims. */
  private void claimUnlessReplica(FencingToken token) throws SQLException {
    try {
      claim(token, /* failFast= */ false);
    } catch (SQLException e) {
      if (!isReadOnly()) {
        throw e;
      }
      remember(token, targets());
    }
  }

  /** Returns whether every target has refused the latest write. */
  boolean isReadOnly() {
    return targets().stream().allMatch(TargetDatabase::isReadOnly);
  }

  /** Waits until every target has the table, which a replica gets from its primary. */
  boolean awaitTable(Duration limit) {
    long start = System.nanoTime();
    while (!targets().stream().allMatch(TargetDatabase::hasTable)) {
      if (System.nanoTime() - start > limit.toNanos()) {
        return false;
      }
      LockSupport.parkNanos(QUICKLY.toNanos() / 10);
    }
    return true;
  }

  private void claimIn(TargetDatabase target, FencingToken token) throws SQLException {
    target.prepare(createTable);
    CLAIMING.set(target.source());
    try {
      of(token).claim(token.epoch());
    } catch (FencedException e) {
      BackgroundLog.submit(() ->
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
        .flatMap(target ->
            new Fence(target.source(), token.resource(), holderOf(token))
                .explain(failure, token.epoch()));
  }
}
