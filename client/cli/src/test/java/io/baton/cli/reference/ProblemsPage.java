package io.baton.cli.reference;

import static io.baton.cli.reference.Markdown.code;

import io.baton.health.problem.Area;
import io.baton.health.problem.ProblemCode;
import io.baton.health.problem.Severity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Generates {@code problems.md} from the catalogue of problems. */
final class ProblemsPage {

  private static final String INTRODUCTION =
      """
      Baton keeps one list of problems, which answers two questions: would a failover work now, and will it next month?
      `baton status`, `top`, `explain` and `doctor`, the [status page](../operations/monitoring.md#status-page), the metric
      `baton_problems` and the [alerts](alerts.md) all display that list. Each problem is printed with its remedy.
      """;

  private static final String FIELDS =
      """
      In JSON and YAML, `baton status` and `baton doctor` list the problems under `findings`. Codes and severities are
      stable, but the wording may change between releases.

      | Field | Meaning |
      | --- | --- |
      | `code`, `severity` | See the tables on this page. |
      | `subject` | The heading under which the code stands. |
      | `group`, `name` | The affected group, and the member, coordinator or host. Each is empty if there is none. |
      | `sinceMillis` | Since when the problem holds, or 0 if that is not known yet. Unless the facts have a time, this is when the current leader first saw the problem. It looks every 10 s, less often in a large cluster, and at each scrape. |
      | `text`, `advice`, `command` | The sentence, the whole remedy, and the command in it, if any. |
      | `id`, `about` | `id` equals `code`, except that the warnings under "Groups" that concern one group have `group-problem` or `job-problem`. `about` is the group, or else the name. |

      ## What only the doctor finds

      The problems marked "doctor" depend on what [`baton doctor`](../operations/troubleshooting.md#running-baton-doctor)
      measures from the machine on which it runs. Its report shows SKIPPED for a subject
      for which it could measure nothing. Its [exit codes](../operations/cli.md#exit-codes) are those of
      `baton status --check`.

      The round-trip time limits the precision of the clock checks. A slow network can hide a small clock error, but it
      causes no false findings. The doctor cannot check a member's clock or connectivity remotely, so run it on the member's machine, with
      the member's `BATON_CREDENTIALS`. Even with only the `agent` role, it checks that certificate and the endpoints.

      For these checks, each coordinator writes 20 KB to its data directory and connects to its peers. It does so at most
      once every five seconds, regardless of the number of callers.
      """;

  private ProblemsPage() {}

  static String render() {
    JavaSource codes = JavaSource.parse(Repository.source("common/health", ProblemCode.class));
    JavaSource severities = JavaSource.parse(Repository.source("common/health", Severity.class));
    Markdown page =
        Markdown.page("Problems", INTRODUCTION, "`ProblemCode`")
            .table(
                List.of("Severity", "Meaning"),
                Arrays.stream(Severity.values())
                    .map(severity -> List.of(severity.name(), severities.summary(severity)))
                    .toList())
            .paragraph(FIELDS);
    List<Area> areas = new ArrayList<>(List.of(Area.values()));
    areas.sort(Comparator.comparing(area -> area != Area.GROUPS));
    for (Area area : areas) {
      page.heading(2, area.name().charAt(0) + area.label().substring(1))
          .table(
              List.of("Code", "Severity", "Condition"),
              Arrays.stream(ProblemCode.values())
                  .filter(each -> each.area() == area)
                  .map(each -> List.of(code(each.id()), severity(each), codes.summary(each)))
                  .toList());
    }
    return page.toString();
  }

  private static String severity(ProblemCode code) {
    return code.severity() + (code.source() == ProblemCode.Source.DOCTOR ? " (doctor)" : "");
  }
}
