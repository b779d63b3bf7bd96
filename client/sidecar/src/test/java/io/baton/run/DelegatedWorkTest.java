package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DelegatedWorkTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          systemctl start nginx -> baton run --unit
          /usr/bin/systemctl --wait restart nginx -> baton run --unit
          systemctl enable --now nginx -> baton run --unit
          service nginx start -> baton run --unit
          /etc/init.d/nginx start -> baton run --unit
          sudo -n -u root systemctl start nginx -> baton run --unit
          env -u LANG A=b timeout -k 5 30s nice -n 5 service cron start -> baton run --unit
          docker run --rm nginx -> inside the container
          docker -H unix:///run/docker.sock container start -a web -> inside the container
          docker compose -f web.yaml up -> inside the container
          sudo -E docker-compose up -d -> inside the container
          runuser -u web -- podman run nginx -> inside the container
          supervisorctl -c /etc/supervisord.conf start web -> the program itself
          systemd-run --wait worker -> the program itself
          """)
  void aDaemonsClientIsRecognizedAloneAndInAShellLine(String command, String remedy) {
    List<List<String>> forms =
        List.of(
            List.of(command.split(" ")),
            List.of("/bin/sh", "-c", command),
            List.of("sudo", "bash", "-ec", "cd '/srv/my app' && A=\"b c\" exec " + command),
            List.of("sh", "-c", "if true; then\n" + command + " >log 2>&1; fi; sleep infinity"),
            List.of("su", "web", "-c", "sh -c '" + command + "'"));

    assertThat(forms)
        .allSatisfy(form -> assertThat(DelegatedWork.find(form).orElse("")).contains(remedy));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sudo -u",
        "sh -c",
        "nginx -g daemon",
        "npm start",
        "pm2-runtime start app.js",
        "/usr/bin/my-service start",
        "python3 service start",
        "systemctl is-active nginx",
        "docker logs -f web",
        "systemd-run --scope worker",
        "sudo -u docker worker run",
        "echo systemctl start nginx",
        "echo 'first; systemctl start nginx'"
      })
  void otherCommandsGetNoWarning(String command) {
    assertThat(DelegatedWork.find(List.of(command.split(" ")))).isEmpty();
    assertThat(DelegatedWork.find(List.of("sh", "-c", command))).isEmpty();
  }
}
