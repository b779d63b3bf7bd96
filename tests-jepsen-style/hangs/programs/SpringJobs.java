package catalog;

import com.zaxxer.hikari.HikariDataSource;
import io.baton.spring.CurrentGrant;
import io.baton.spring.OnActive;
import io.baton.spring.OnlyWhileActive;
import java.io.IOException;
import java.sql.Connection;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A Spring Boot application with the bean that its first argument names. */
@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
@EnableScheduling
public class SpringJobs {
  public static void main(String[] args) throws ClassNotFoundException {
    Class<?> bean = Class.forName(SpringJobs.class.getName() + "$" + args[0]);
    SpringApplication application = new SpringApplication(SpringJobs.class, bean);
    application.setDefaultProperties(
        Map.of("baton.group", System.getenv("GROUP"), "baton.member", Work.MEMBER));
    application.run(args);
  }

  private static void record() throws IOException {
    Work.record(CurrentGrant.get().epoch(), 0);
  }

  /** Reads from the peer without a timeout. */
  public static class Poller {
    @Scheduled(fixedDelay = 500)
    @OnlyWhileActive
    public void poll() throws IOException {
      Work.fetchFromPeer();
      record();
    }
  }

  /** Two jobs take two monitors in opposite orders while the scopes are being refreshed. */
  public static class TwoJobs {
    private final Object scopes = new Object();
    private final Object beans = new Object();
    private volatile boolean stale;

    @Scheduled(fixedDelay = 500)
    @OnlyWhileActive
    public void refreshScopes() throws Exception {
      synchronized (scopes) {
        if (Work.triggered()) {
          stale = true;
          Thread.sleep(2_000);
        }
        synchronized (beans) {
          stale = false;
          record();
        }
      }
    }

    @Scheduled(fixedDelay = 500)
    @OnlyWhileActive
    public void createBean() {
      synchronized (beans) {
        if (stale) {
          synchronized (scopes) {
            stale = false;
          }
        }
      }
    }
  }

  /** Leaks a connection for each bad row, and then waits two minutes at a time for another one. */
  public static class LeakyImporter {
    private final HikariDataSource pool = new HikariDataSource();

    public LeakyImporter() {
      pool.setJdbcUrl(System.getenv("DATABASE"));
      pool.setMaximumPoolSize(2);
      pool.setConnectionTimeout(120_000);
    }

    @Scheduled(fixedDelay = 500)
    @OnlyWhileActive
    public void importRows() throws Exception {
      boolean badRows = Work.triggered();
      for (int row = 0; row < 3; row++) {
        Connection connection = pool.getConnection();
        if (badRows) {
          continue;
        }
        connection.createStatement().execute("SELECT 1");
        connection.close();
      }
      record();
    }
  }

  /** A task that runs on every instance blocks the scheduler's only thread. */
  public static class SharedScheduler {
    @Scheduled(fixedDelay = 500)
    public void exportMetrics() throws IOException {
      Work.fetchFromPeer();
    }

    @Scheduled(fixedDelay = 500)
    @OnlyWhileActive
    public void work() throws IOException {
      record();
    }
  }

  /** Connects to the peer without a timeout when it becomes active. */
  public static class Subscriber {
    @OnActive
    public void subscribe() throws IOException {
      Work.fetchFromPeer();
    }

    @Scheduled(fixedDelay = 500)
    @OnlyWhileActive
    public void work() throws IOException {
      record();
    }
  }

  /** Is healthy, and has nothing to do for 45 s between its calls. */
  public static class RareJob {
    @Scheduled(initialDelay = 5_000, fixedDelay = 45_000)
    @OnlyWhileActive
    public void work() throws IOException {
      record();
    }
  }
}
