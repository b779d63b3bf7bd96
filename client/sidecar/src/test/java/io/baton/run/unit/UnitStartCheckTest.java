package io.baton.run.unit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
final class UnitStartCheckTest {
  @ParameterizedTest
  @CsvSource({
    "loaded, sh, no, '',",
    "masked, /bin/sh, no, '', web is not loaded (masked)",
    "loaded, /my-app/run, no, After=-.mount, web cannot execute /my-app/run",
    "loaded, /my-app/run, yes, '',",
    "loaded, /my-app/run, no, RootDirectory=/srv,",
    "loaded, /my-app/run, no, After=my\\x2dapp.mount,"
  })
  void onlyAnEvidentFailureIsAProblem(
      String state, String program, String mayFail, String other, String problem) {
    String output =
        "Id=web\nLoadState=%s\nExecStart={ path=%s ; argv[]=x ; ignore_errors=%s ; pid=0 }\n%s"
            .formatted(state, program, mayFail, other);

    assertThat(UnitStartCheck.findProblem(UnitProperties.parse(output).get(0)).orElse(null))
        .isEqualTo(problem);
  }
}
