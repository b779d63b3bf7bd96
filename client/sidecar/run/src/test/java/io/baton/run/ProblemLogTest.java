package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;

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
    for (String problem :
        List.of("create it with: baton group create db", "needs the setting \"replication\"")) {
      problems.sample(problem);
      problems.sample(problem);
    }
    assertThat(logged).hasSize(2).allMatch(line -> line.endsWith(": baton apply -f " + file));
  }

  @Test
  void briefStatesAndProgressOfAReplicatedServiceAreNotLogged() {
    List<String> lines = new ArrayList<>();

    List.of("probing", "loading 8%", "loading 9%", "loading 10%", "", "")
        .forEach(new ProblemLog(lines::add, true)::sample);

    assertThat(lines).containsExactly("loading 9%", "no longer reported: loading 9%");
  }
}
