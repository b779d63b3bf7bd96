package clients;

import io.baton.agent.Agent;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * An empty Spring Boot application. The first argument says when it halts: once it has {@code
 * started}, has {@code called} the coordinator, or is {@code active}. The second is the
 * coordinator's address.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class BootStart {
  public static void main(String[] arguments) throws InterruptedException {
    ApplicationContext context =
        SpringApplication.run(
            BootStart.class,
            "--baton.endpoints=" + arguments[1],
            "--baton.group=boot-" + ProcessHandle.current().pid(),
            "--baton.member=a");
    if (arguments[0].equals("called")) {
      BareCall.main(new String[] {arguments[1]});
    }
    boolean failed =
        arguments[0].equals("active")
            && context.getBean(Agent.class).group().awaitActive(Duration.ofMinutes(1)).isEmpty();
    Runtime.getRuntime().halt(failed ? 1 : 0);
  }
}
