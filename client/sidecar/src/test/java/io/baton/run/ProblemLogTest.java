package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.AgentProblem;
import io.baton.agent.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProblemLogTest {
  @Test
  void aMissingOrUnsuitableGroupLeadsToTheRecipesGroupFile(@TempDir Path directory)
      throws IOException {
    Path file = Files.createFile(directory.resolve("postgres.yaml"));
    List<String> logged = new ArrayList<>();
    ProblemLog problems = ProblemLog.forRecipe(logged::add, directory.resolve("postgres"));
    for (ProblemCode code :
        List.of(ProblemCode.GROUP_NOT_FOUND, ProblemCode.GROUP_NOT_REPLICATED)) {
      List<AgentProblem> problem = List.of(new AgentProblem(code, "db", "", "any wording"));
      problems.sample(problem);
      problems.sample(problem);
    }
    assertThat(logged).hasSize(2).allMatch(line -> line.endsWith(": baton apply -f " + file));
  }

  @Test
  void briefStatesAndProgressOfAReplicatedServiceAreNotLogged() {
    List<String> lines = new ArrayList<>();

    ProblemLog problems = new ProblemLog(lines::add, true);
    for (String text : List.of("probing", "loading 8%", "loading 9%", "loading 10%")) {
      problems.sample(List.of(new AgentProblem(ProblemCode.NOT_READY, text)));
    }
    problems.sample(List.of());
    problems.sample(List.of());

    assertThat(lines).containsExactly("loading 9%", "no longer reported: loading 9%");
  }
}
