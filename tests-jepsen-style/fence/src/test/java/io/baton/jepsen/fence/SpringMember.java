package io.baton.jepsen.fence;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.fence.FencedException;
import io.baton.spring.BatonAutoConfiguration;
import io.baton.spring.OnlyWhileActive;
import io.baton.testkit.FakeAgent;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.annotation.Transactional;

/**
 * A Spring Boot application with the starter, whose guarded methods are transactional. Its agent is
 * a fake, so that the test decides when it is promoted, and sees why a promotion fails.
 */
final class SpringMember implements Member {
  @ImportAutoConfiguration({
    AopAutoConfiguration.class,
    BatonAutoConfiguration.class,
    DataSourceTransactionManagerAutoConfiguration.class,
    LifecycleAutoConfiguration.class,
    TransactionAutoConfiguration.class
  })
  @Import({Service.class, Caller.class})
  static class Application {}

  /** The guarded methods. */
  static class Service {
    private final DataSource database;

    Service(DataSource database) {
      this.database = database;
    }

    @OnlyWhileActive(orThrow = true)
    @Transactional(rollbackFor = Exception.class)
    public void write(Work work) throws Exception {
      work.run(DataSourceUtils.getConnection(database));
    }

    @OnlyWhileActive(orThrow = true)
    @Transactional(readOnly = true, rollbackFor = Exception.class)
    public void read(Work work) throws Exception {
      work.run(DataSourceUtils.getConnection(database));
    }
  }

  /** Code that is not guarded, and whose transaction encloses a guarded method. */
  static class Caller {
    private final DataSource database;

    Caller(DataSource database) {
      this.database = database;
    }

    @Transactional(rollbackFor = Exception.class)
    public void call(Work work) throws Exception {
      work.run(DataSourceUtils.getConnection(database));
    }
  }

  /** A fake agent counts its own epochs. This first listener rejects those of the other member. */
  private static final class EpochSkipper implements RoleListener {
    volatile long wanted;
    volatile long offered;

    @Override
    public void onActive(Lease lease) {
      offered = lease.epoch();
      if (offered < wanted) {
        throw new IllegalStateException("epoch " + offered + " is skipped");
      }
    }

    @Override
    public void onPassive(Cause cause) {}
  }

  private final EpochSkipper epochs = new EpochSkipper();
  private final FakeAgent agent;
  private final ConfigurableApplicationContext context;

  SpringMember(String name, DataSource pool) {
    agent = new FakeAgent(Api.GROUP, name).listener(epochs);
    ApplicationContextInitializer<GenericApplicationContext> beans =
        application -> {
          application.registerBean(FakeAgent.class, () -> agent);
          application.registerBean("dataSource", DataSource.class, () -> pool);
        };
    // Boot initializes the logging system at each start, which is not thread-safe.
    synchronized (SpringMember.class) {
      context =
          new SpringApplicationBuilder(Application.class)
              .bannerMode(Banner.Mode.OFF)
              .registerShutdownHook(false)
              .initializers(beans)
              .properties(
                  "baton.group=" + Api.GROUP, "baton.member=" + name, "baton.fence.enabled=true")
              .run();
    }
  }

  @Override
  public void activate(long epoch) {
    agent.passivate(Cause.RESIGNED);
    epochs.wanted = epoch;
    while (epochs.offered < epoch - 1) {
      assertThatIllegalStateException().isThrownBy(agent::activate);
    }
    agent.activate();
  }

  @Override
  public void inTransaction(Work work) throws Exception {
    context.getBean(Service.class).write(work);
  }

  @Override
  public void inReadOnlyTransaction(Work work) throws Exception {
    context.getBean(Service.class).read(work);
  }

  @Override
  public void inCallersTransaction(Work unfenced, Work fenced) throws Exception {
    AtomicReference<FencedException> refusal = new AtomicReference<>();
    Work enclosing =
        connection -> {
          unfenced.run(connection);
          try {
            inTransaction(fenced);
          } catch (FencedException e) {
            refusal.set(e);
            throw e;
          }
        };
    try {
      context.getBean(Caller.class).call(enclosing);
    } catch (DataAccessException | TransactionException e) {
      // If the rollback of a terminated session fails, Spring drops the guarded method's exception.
      throw Objects.requireNonNullElse(refusal.get(), e);
    }
  }

  @Override
  public void close() {
    context.close();
  }
}
