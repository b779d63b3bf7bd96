package io.baton.cli.reference;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import io.baton.cli.doctor.Finding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists the findings that a doctor check can report, by scanning the check's source. */
final class DoctorFindings extends TreeScanner<Void, Void> {
  /** Stands for a part of a message that is only known at run time. */
  private static final String VALUE = "…";

  /** A place in the source that creates a finding. */
  record Entry(String id, String severity, String message) {}

  private final List<Entry> entries = new ArrayList<>();

  /** The text of the latest declaration of each variable. */
  private final Map<String, String> variables = new HashMap<>();

  private String subject = "";

  private DoctorFindings() {}

  static DoctorFindings in(JavaSource check) {
    DoctorFindings findings = new DoctorFindings();
    findings.scan(check.tree(), null);
    return findings;
  }

  /** Returns the check's name in the doctor's report. */
  String subject() {
    return subject;
  }

  List<Entry> entries() {
    return List.copyOf(entries);
  }

  @Override
  public Void visitVariable(VariableTree variable, Void unused) {
    variables.put(variable.getName().toString(), text(variable.getInitializer()));
    return super.visitVariable(variable, null);
  }

  @Override
  public Void visitNewClass(NewClassTree call, Void unused) {
    visitCall(call.getIdentifier().toString(), call.getArguments());
    return super.visitNewClass(call, null);
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
    visitCall(call.getMethodSelect().toString(), call.getArguments());
    return super.visitMethodInvocation(call, null);
  }

  /** Records calls to Finding's constructor and factories, and to helpers named "finding". */
  private void visitCall(String callee, List<? extends ExpressionTree> arguments) {
    if (arguments.isEmpty() || !(arguments.get(0) instanceof LiteralTree first)) {
      return;
    }
    if (callee.equals("CheckReport")) {
      subject = text(first);
    } else if (callee.matches("Finding(\\.\\w+)?|finding")) {
      // The severity is either the factory's name or the second argument.
      String severity = callee.contains(".") ? callee : arguments.get(1).toString();
      String message =
          text(arguments.get(arguments.size() - 2)).replaceAll(VALUE + "( ?" + VALUE + ")+", VALUE);
      entries.add(
          new Entry(
              text(first), severities(severity), message.equals(VALUE) ? "(varies)" : message));
    }
  }

  private static String severities(String expression) {
    return Arrays.stream(Finding.Severity.values())
        .map(Finding.Severity::name)
        .filter(name -> expression.toUpperCase(Locale.ROOT).contains("." + name))
        .collect(Collectors.joining(" or "));
  }

  /** Evaluates a string expression as far as the source allows. */
  private String text(Tree expression) {
    if (expression instanceof LiteralTree literal && literal.getValue() instanceof String value) {
      return value;
    } else if (expression instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
      return text(sum.getLeftOperand()) + text(sum.getRightOperand());
    } else if (expression instanceof IdentifierTree variable) {
      return variables.getOrDefault(variable.getName().toString(), VALUE);
    } else if (expression instanceof MethodInvocationTree call
        && call.getMethodSelect() instanceof MemberSelectTree method
        && method.getIdentifier().contentEquals("formatted")) {
      Object[] values = call.getArguments().stream().map(this::text).toArray();
      return text(method.getExpression()).replace("%d", "%s").formatted(values);
    }
    return VALUE;
  }
}
