package io.baton.run.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UnguardedCommandsTest {
  private static final String ONCE = "/usr/bin/baton once batch nightly --schedule '0 6 * * *'";

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '~',
      textBlock =
          """
          ONCE -- dump | gzip > file                     => run "gzip"
          ONCE -- backup && /usr/bin/prune               => run "prune"
          ONCE -- test -x job && job                     => run "job"
          ONCE -- cd dir; job                            => run "job"
          ONCE -- a & b                                  => run "b"
          ONCE -- dump > /shared/db.sql                  => overwrite /shared/db.sql
          ONCE -- dump >db.out 2>&1                      => overwrite db.out
          (ONCE -- dump) >"db-$(date +%F).sql"           => overwrite db-$(date +%F).sql
          { ONCE -- dump; } &>db.sql                     => overwrite db.sql
          ONCE -- dump | tee db.sql                      => run "tee"
          ONCE -- report 2>&1 | mail -s report ops       => run "mail"
          ONCE -- backup && curl https://example.com/ok  => run "curl"
          ONCE -- backup && date >> done                 => append to done
          ONCE -- backup && mkdir done                   => run "mkdir"
          ONCE -- backup || alert; prune                 => run "prune"
          ONCE -- backup || { alert; } && prune          => run "prune"
          ONCE -- check | grep -q ok || repair           => run "repair"
          ONCE -- a && baton once batch b --every 1h -- b => run "baton"
          backup && ONCE -- prune                        => run "backup"
          dump | ONCE -- upload                          => run "dump"
          if ONCE -- backup; then prune; fi              => run "prune"
          A=1 nice flock -n lock ONCE -c 'a' && prune    => run "prune"
          $PREFIX nightly -- backup && prune             => run "prune"
          """)
  void findsWhatEveryMachineWouldDo(String line, String effect) {
    assertThat(UnguardedCommands.find(line.replace("ONCE", ONCE), "nightly")).contains(effect);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ONCE -- /usr/local/bin/backup",
        "ONCE -- backup >> backup.txt 2>&1",
        "ONCE -- backup >/dev/null 2>&1",
        "ONCE -- backup > /var/log/backup 2>errors <input",
        "ONCE -- backup &> backup.log",
        "ONCE -- backup >&2",
        "ONCE -- backup # and then; prune",
        "ONCE -c 'dump | gzip > file && prune'",
        "ONCE -- sh -c \"dump | gzip > \\\"it's $(date | tr ' ' \")\")\\\"; prune\"",
        "ONCE -- find . -exec rm {} \\; -name `ls | head -1`",
        "cd dir && ONCE -- backup",
        "cd dir || exit 1; . ./env; umask 077; A=1; ONCE -- backup",
        "test -x /usr/bin/job && sleep $((RANDOM % 60)) && exec ONCE -- job",
        "if [[ -e a && -e b ]]; then ONCE -- job; fi",
        "ONCE -- backup 2>&1 | logger -t backup",
        "ONCE -- backup |& ts | tee -a backup.txt",
        "ONCE -- backup | mail -E -s backup ops",
        "ONCE -- backup || echo failed | mail ops",
        "ONCE -- backup || { alert; cleanup && exit 1; }",
        "ONCE -- backup; echo exit $?",
        "ONCE -- a; baton once batch b --every 1h -- b",
        "baton once batch other --cron @daily -- $JOB & cron -f",
        "./script-that-calls-baton && prune"
      })
  void acceptsALineThatDoesNothingElse(String line) {
    assertThat(UnguardedCommands.find(line.replace("ONCE", ONCE), "nightly")).isEmpty();
  }

  @Test
  void onlyASingleLineOfAShellIsExamined() {
    assertThat(CallingShell.lineOf(List.of("/bin/sh", "-c", "a; b"))).contains("a; b");
    assertThat(CallingShell.lineOf(List.of("bash", "-o", "pipefail", "-lc", "a"))).contains("a");
    assertThat(CallingShell.lineOf(List.of("sh", "-e", "script", "-c", "a"))).isEmpty();
    assertThat(CallingShell.lineOf(List.of("sh", "-c", "a\nb"))).isEmpty();
    assertThat(CallingShell.lineOf(List.of("-bash"))).isEmpty();
  }
}
