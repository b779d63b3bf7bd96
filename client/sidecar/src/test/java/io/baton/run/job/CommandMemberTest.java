package io.baton.run.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Agent;
import io.baton.agent.InvalidSettingException;
import io.baton.run.guard.Containment;
import io.baton.run.os.InheritedEnvironment;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

@Tag(Tier.SOAK)
@Tag(Area.JOBS)
@EnabledOnOs(OS.LINUX)
@Isolated
final class CommandMemberTest {
  @Test
  void anAgentThatCannotStartLeavesNoGuardBehind() {
    List<ProcessHandle> before = ProcessHandle.current().children().toList();

    assertThatThrownBy(() ->
            new CommandMember(
                Agent.builder(),
                new InheritedEnvironment(List.of(), 0, 0, List.of()),
                Containment.SUBREAPER,
                CommandMember.OnShutdown.STOP_COMMAND,
                System.out::println))
        .isInstanceOf(InvalidSettingException.class);

    assertThat(ProcessHandle.current().children()).isSubsetOf(before);
  }
}
