package trial;

import io.baton.spring.OnlyWhileActive;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A Spring Boot application with Boot's default pool, no Actuator, and no setting for health. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class PollingApplication {
  private final JdbcTemplate jdbc;
  private final String member;

  public PollingApplication(JdbcTemplate jdbc, @Value("${baton.member}") String member) {
    this.jdbc = jdbc;
    this.member = member;
  }

  public static void main(String[] args) {
    SpringApplication.run(PollingApplication.class, args);
  }

  @Scheduled(fixedDelay = 200)
  @OnlyWhileActive
  public void poll() {
    jdbc.update("INSERT INTO work (service, member) VALUES ('poller', ?)", member);
  }
}
