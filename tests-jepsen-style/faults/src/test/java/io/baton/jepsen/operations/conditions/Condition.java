package io.baton.jepsen.operations.conditions;

import java.util.ArrayList;
import java.util.List;

/**
 * One row of the table: how to cause a condition, what the displays must say about it, and how to
 * follow the remedy that they print. A row is complete once it has been built, and is not changed
 * afterwards.
 */
final class Condition {
  /** Something that happens to the cluster, or that an operator does. */
  interface Action {
    void on(Scene scene) throws Exception;
  }

  /** A step of a remedy, which is given the problem as it was printed. */
  interface Step {
    void follow(Scene scene, OpenPage.Problem printed) throws Exception;
  }

  final String name;
  final List<String> words = new ArrayList<>();
  final List<String> remedyWords = new ArrayList<>();
  final List<String> doctorWords = new ArrayList<>();
  final List<Step> remedy = new ArrayList<>();
  Action setup = scene -> {};
  Action injection = scene -> {};
  Action furtherCheck = scene -> {};
  String code = "";
  Level severity = Level.OK;
  Level overall = Level.OK;
  int exitCode;

  private Condition(String name) {
    this.name = name;
  }

  static Condition condition(String name) {
    return new Condition(name);
  }

  /** Sets what is prepared first. The cluster must still be healthy afterwards. */
  Condition given(Action action) {
    setup = action;
    return this;
  }

  Condition when(Action action) {
    injection = action;
    return this;
  }

  /** Sets the problem that must be shown, and the words with which it must name the cause. */
  Condition shows(Level level, String problemCode, String... cause) {
    severity = level;
    code = problemCode;
    words.addAll(List.of(cause));
    return overall(level, level.exitCode);
  }

  /** Sets the level of the whole cluster and the CLI's exit code, if they are not the problem's. */
  Condition overall(Level level, int cliExitCode) {
    overall = level;
    exitCode = cliExitCode;
    return this;
  }

  /** Sets the cause and the remedy in the doctor's words, if it knows more than a coordinator. */
  Condition inDoctor(String... causeAndRemedy) {
    doctorWords.addAll(List.of(causeAndRemedy));
    return this;
  }

  /** Adds a check that must pass while the condition holds. */
  Condition and(Action check) {
    furtherCheck = check;
    return this;
  }

  /** Adds a step to the remedy: the advice must have these words, and the action follows them. */
  Condition advises(String advice, Action action) {
    remedyWords.add(advice);
    remedy.add((scene, printed) -> action.on(scene));
    return this;
  }

  /** Adds a step to the remedy: the printed command, which has these words, is run as printed. */
  Condition prints(String command) {
    remedyWords.add(command);
    remedy.add((scene, printed) -> scene.run(printed.command()));
    return this;
  }

  @Override
  public String toString() {
    return name;
  }
}
