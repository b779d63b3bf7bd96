package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.DelegatedWork.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DelegatedWorkTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          systemctl start nginx -> SYSTEMD
          /usr/bin/systemctl --wait restart nginx -> SYSTEMD
          systemctl enable --now nginx -> SYSTEMD
          service nginx start -> SYSTEMD
          /etc/init.d/nginx start -> SYSTEMD
          sudo -n -u root systemctl start nginx -> SYSTEMD
          env -u LANG A=b timeout -k 5 30s nice -n 5 service cron start -> SYSTEMD
          docker run --rm nginx -> CONTAINER
          docker -H unix:///run/docker.sock container start -a web -> CONTAINER
          docker compose -f web.yaml up -> CONTAINER
          sudo -E docker-compose up -d -> CONTAINER
          runuser -u web -- podman run nginx -> CONTAINER
          chrt -i 0 taskset -c 1 kubectl -n shop exec web -- worker -> CONTAINER
          supervisorctl -c /etc/supervisord.conf start web -> DAEMON
          flock -w 5 /run/lock supervisorctl -c web.conf start web -> DAEMON
          tini -- gosu web tmux new -d worker -> DAEMON
          tmux -S own send-keys -t game worker Enter -> DAEMON
          screen -S own -X screen worker -> DAEMON
          at -f worker now -> DAEMON
          systemd-run --wait worker -> DAEMON
          ssh db1 worker -N -> HOST
          ssh -tt -p 2222 -oBatchMode=yes db1 -l web worker -> HOST
          sshpass -f secret autossh -M 0 db1 worker -> HOST
          """)
  void aClientIsRecognizedAloneAndInAShellLine(String command, Receiver receiver) {
    List<List<String>> forms =
        List.of(
            List.of(command.split(" ")),
            List.of("/bin/sh", "-c", command),
            List.of("sudo", "bash", "-ec", "cd '/srv/my app' && A=\"b c\" exec " + command),
            List.of("sh", "-c", "if true; then\n" + command + " >log 2>&1; fi; sleep infinity"),
            List.of("sh", "-c", "--", "# it's time\n> log 2>&1 \\\n" + command),
            List.of("sh", "-c", "id=`" + command + "`"),
            List.of(("sh,-c,exec \"$@\",sh," + command.replace(' ', ',')).split(",")),
            List.of("env", "-S", command),
            List.of("flock", "/run/lock", "-c", command),
            List.of("su", "web", "-c", "sh -c '" + command + "'"));

    assertThat(forms)
        .allSatisfy(form ->
            assertThat(DelegatedWork.find(form, true).map(DelegatedWork::receiver))
                .contains(receiver));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sudo worker", "nice doas -u web worker", "su web -c worker"})
  void anotherUsersProcessesAreOutOfReachWithoutPrivileges(String line) {
    List<String> command = List.of(line.split(" "));

    assertThat(DelegatedWork.find(command, false).map(DelegatedWork::receiver))
        .contains(Receiver.USER);
    assertThat(DelegatedWork.find(command, true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "sudo -u",
        "sh -c",
        "timeout",
        "nginx -g daemon",
        "npm start",
        "screen -DmS game worker",
        "pm2-runtime start app.js",
        "/usr/bin/my-service start",
        "python3 service start",
        "systemctl is-active nginx",
        "docker logs -f web",
        "kubectl port-forward web 8080",
        "systemd-run --scope worker",
        "sudo -u docker worker run",
        "ssh -fN -L 5432:localhost:5432 db1",
        "ssh -i key db1 -NL 5432:localhost:5432",
        "autossh -M 0 -N -R 80:localhost:80 db1",
        "rsync -e ssh files db1:",
        "echo systemctl start nginx",
        "echo 'first; systemctl start nginx'"
      })
  void otherCommandsDoTheirOwnWork(String command) {
    assertThat(DelegatedWork.find(List.of(command.split(" ")), true)).isEmpty();
    assertThat(DelegatedWork.find(List.of("sh", "-c", command + " >> log 2>&1"), true)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      textBlock =
          """
          mkdir -p /run/web; supervisorctl start web -> true
          systemctl start web || exit 1; echo started -> true
          if [ -e web ]; then docker compose up -d; fi; exec sleep infinity -> true
          systemctl start web; while true; do sleep 60; done -> true
          systemctl start database; exec worker -> false
          systemctl start database; $WORKER "$@" >>log 2>&1 -> false
          systemctl start database; "$@" -> false
          worker & ssh db1 register; wait -> false
          """)
  void aScriptDelegatesIfItsLastStepDoes(String line, boolean delegates, @TempDir Path directory)
      throws IOException {
    String script =
        Files.writeString(directory.resolve("start"), "#!/bin/bash\n" + line).toString();

    assertThat(List.of(List.of("start"), List.of("nice", "sh", "-e", script)))
        .map(command -> DelegatedWork.findInScripts(command, name -> directory + "/" + name))
        .allMatch(work -> work.isPresent() == delegates);
  }

  @Test
  void aCommentOrALookUpRunsNothing() {
    String line = "command -v sudo; worker # not; docker run worker";

    assertThat(DelegatedWork.find(List.of("sh", "-c", line), false)).isEmpty();
  }
}
