package io.baton.run.cron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.baton.run.os.NativeText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the syntax of a crontab, and the names of its jobs. */
final class CrontabTest {
  private static final String FILE =
      """
      # m h dom mon dow command
      MAILTO=ops
      30 6 * * 1-5\tbackup --password=secret | gzip > out # part of the command

        @daily   prune && report
      """;

  @Test
  void aLineHasItsPlaceItsTimesAndTheVariablesAboveIt() {
    List<CrontabLine> lines = parse("A=1\n* * * * * a\nA=2\nB=3\n@hourly b\n").lines();

    assertThat(lines).extracting(CrontabLine::place).containsExactly("tab:2", "tab:5");
    assertThat(lines.get(1).times()).hasToString("@hourly");
    assertThat(lines)
        .extracting(CrontabLine::variables)
        .containsExactly(Map.of("A", "1"), Map.of("A", "2", "B", "3"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          A=b c             | b c
          `  A = b  `       | b
          A="  b "          | `  b`
          A='b "c"'         | b "c"
          "A"=b             | b
          A=$HOME/b:~ # c   | $HOME/b:~ # c
          A=b=50%           | b=50%
          A=""              | ``
          A=                | ``
          """)
  void aValueIsUnquotedAndNotExpanded(String line, String value) {
    assertThat(parse(line + "\n@daily x").lines().getFirst().variables())
        .isEqualTo(Map.of("A", value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          date +\\%F            | date +%F      | ``
          mail joe%Joe,%%Hi%    | mail joe      | Joe,~~Hi~
          cat%100\\% \\n        | cat           | 100% \\n~
          cat%                  | cat           | ``
          echo a\\\\b \\;       | echo a\\b \\; | ``
          echo \\\\%in          | echo \\       | in~
          echo '%' x            | echo '        | ' x~
          A=1 env               | A=1 env       | ``
          """)
  void aPercentSignBeginsTheInput(String text, String command, String input) {
    CrontabLine line = parse("* * * * * " + text).lines().getFirst();

    assertThat(line.command()).isEqualTo(command);
    assertThat(line.input()).isEqualTo(input.replace('~', '\n'));
  }

  @Test
  void aSystemCrontabNamesItsUsers() {
    List<CrontabLine> lines =
        CrontabParser.parse(
            "tab",
            "17 *\t* * *\troot\tcd / && run-parts\n@daily www-data  php cron.php\n",
            true,
            name -> new UserAccount(name, "/", List.of()));

    assertThat(lines)
        .extracting(line -> line.user().name() + ": " + line.command())
        .containsExactly("root: cd / && run-parts", "www-data: php cron.php");
  }

  @Test
  void theWayThatAnEditorSavesAFileChangesNothing() {
    for (String saved :
        List.of(
            "\uFEFF" + FILE, FILE.replace("\n", "\r\n"), FILE.replace("\n", "\r"), FILE.strip())) {
      assertThat(parse(saved).version()).isEqualTo(parse(FILE).version());
      assertThat(parse(saved).lines().getLast())
          .returns("prune && report", CrontabLine::command)
          .returns("tab:5", CrontabLine::place)
          .returns(Map.of("MAILTO", "ops"), CrontabLine::variables);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          61 * * * * x         | the minute '61' is not between 0 and 59
          * * * * backup now   | the day of the week 'backup'
          * * * * *            | five time fields and a command
          * * * * * * x        | five time fields and a command
          @often x             | is not one of @hourly
          @reboot x            | each machine's own crontab
          @daily root x        | add --system
          export A=b           | cron has no export
          A="b" # c            | must end at the matching quote
          30\u00a06 * * * x y  | U+00A0
          `\u200b@daily x`     | U+200B
          `# baton-job: a b`   | the name after baton-job:
          """)
  void anInvalidLineIsReportedWithItsNumber(String line, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("# first\n" + line + "\n"))
        .withMessageStartingWith("tab:2: ")
        .withMessageContaining(message);
  }

  @Test
  void utf16IsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(NativeText.decode(FILE.getBytes(StandardCharsets.UTF_16))))
        .withMessage("tab:1: the line has a NUL byte; save the file as UTF-8");
  }

  /** Machines of different releases must agree on these. */
  @Test
  void namesAndVersionsAreFixedHashes() {
    assertThat(jobs(FILE)).containsExactly("cron-3a933b0e", "cron-9006110e");
    assertThat(parse(FILE).version()).isEqualTo("222af3ab");
  }

  @Test
  void orderCommentsAndVariablesChangeNeitherNamesNorTheVersion() {
    String first = "0 6 * * * a\n0 6 * * * b\n";
    String second = "PATH=/bin\n0  6 * * *  b \n# a\n0 6 * * * a\n";

    assertThat(jobs(second)).isEqualTo(jobs(first).reversed());
    assertThat(parse(second).version()).isEqualTo(parse(first).version());
  }

  @Test
  void anEditRenamesOnlyItsLineAndChangesTheVersion() {
    String first = "0 6 * * * a\n0 6 * * * b\n";
    String second = "0 6 * * * a /srv\n0 6 * * * b\n";

    assertThat(jobs(second)).doesNotContain(jobs(first).getFirst()).endsWith(jobs(first).getLast());
    assertThat(parse(second).version()).isNotEqualTo(parse(first).version());
  }

  @Test
  void linesWithTheSameHashAreNumbered() {
    Crontab crontab = parse("@daily dump a\n@daily prune\n@daily dump b\n");

    assertThat(crontab.similarJobs())
        .containsExactlyInAnyOrder(
            crontab.lines().getFirst().job(), crontab.lines().getFirst().job() + "-2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mysqldump -uroot -pSECRET shop | gzip > /srv/shop.gz",
        "PGPASSWORD='a SECRET' pg_dump",
        "export A=SECRET; /opt/backup.sh root SECRET",
        "curl -u ops:SECRET https://ops:SECRET@example.com/SECRET/cron.php?key=SECRET",
        "sh -c '/usr/bin/redis-cli -a SECRET save'",
        "echo SECRET | login > /tmp/$(name --token SECRET)",
        "ftp -n%user ops SECRET"
      })
  void noHashDependsOnAPassword(String command) {
    String one = "@daily " + command.replace("SECRET", "hunter2");
    String other = "@daily " + command.replace("SECRET", "letmein");

    assertThat(jobs(one)).isEqualTo(jobs(other));
    assertThat(parse(one).version()).isEqualTo(parse(other).version());
  }

  @Test
  void aCommentNamesTheLineDirectlyBelowIt() {
    assertThat(jobs("# baton-job: backup\n@daily a\n")).containsExactly("backup");
    assertThat(jobs("# baton-job: backup\n#@daily a\n@daily b\n")).isEqualTo(jobs("@daily b"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("# baton-job: x\n@daily a\n# baton-job: x\n@daily b\n"))
        .withMessage("tab:4: the job name x is in use");
  }

  private static List<String> jobs(String text) {
    return parse(text).lines().stream().map(CrontabLine::job).toList();
  }

  private static Crontab parse(String text) {
    return Crontab.of(CrontabParser.parse("tab", text, false, UserAccount::named));
  }
}
