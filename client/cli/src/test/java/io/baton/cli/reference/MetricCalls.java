package io.baton.cli.reference;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the metrics that a source file registers with a {@code MeterGroup}, either directly or
 * through a helper method in the same file. The scanner's parameter is the enclosing method's name.
 */
final class MetricCalls extends TreeScanner<Void, String> {
  record Metric(String name, String type, String help, List<String> labels) {}

  private static final Set<String> REGISTERING = Set.of("gauge", "flag", "counter", "histogram");

  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, MethodInvocationTree> registrationsByHelper = new HashMap<>();
  private final List<Use> uses = new ArrayList<>();

  /** A call whose arguments include a metric's name, followed by its help text. */
  private record Use(MethodInvocationTree call, String name, String help) {}

  private MetricCalls() {}

  static List<Metric> in(JavaSource source) {
    MetricCalls calls = new MetricCalls();
    calls.scan(source.tree(), "");
    return calls.uses.stream().map(calls::metric).toList();
  }

  @Override
  public Void visitMethod(MethodTree method, String enclosing) {
    return super.visitMethod(method, method.getName().toString());
  }

  @Override
  public Void visitVariable(VariableTree variable, String enclosing) {
    variables.put(variable.getName().toString(), text(variable.getInitializer()));
    return super.visitVariable(variable, enclosing);
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree call, String enclosing) {
    if (REGISTERING.contains(callee(call))) {
      registrationsByHelper.put(enclosing, call);
    }
    List<String> arguments = call.getArguments().stream().map(this::text).toList();
    for (int i = 0; i + 1 < arguments.size(); i++) {
      if (arguments.get(i).matches("baton_\\w+")) {
        uses.add(new Use(call, arguments.get(i), arguments.get(i + 1)));
      }
    }
    return super.visitMethodInvocation(call, enclosing);
  }

  private Metric metric(Use use) {
    String callee = callee(use.call());
    MethodInvocationTree call =
        REGISTERING.contains(callee) ? use.call() : registrationsByHelper.get(callee);
    if (call == null || use.help().isEmpty()) {
      throw new IllegalStateException("cannot find the type and the help text of " + use.name());
    }
    String type = callee(call).replace("flag", "gauge");
    List<String> labels = new ArrayList<>();
    for (int i = type.equals("histogram") ? 4 : 3; i < call.getArguments().size(); i += 2) {
      labels.add(text(call.getArguments().get(i)));
    }
    return new Metric(use.name(), type, use.help(), labels);
  }

  private static String callee(MethodInvocationTree call) {
    if (call.getMethodSelect() instanceof MemberSelectTree member) {
      return member.getIdentifier().toString();
    }
    return ((IdentifierTree) call.getMethodSelect()).getName().toString();
  }

  /** Returns the value of a constant string expression, or an empty string for anything else. */
  private String text(ExpressionTree expression) {
    if (expression instanceof LiteralTree literal && literal.getValue() instanceof String value) {
      return value;
    }
    if (expression instanceof BinaryTree sum) {
      return text(sum.getLeftOperand()) + text(sum.getRightOperand());
    }
    return expression instanceof IdentifierTree name
        ? variables.getOrDefault(name.getName().toString(), "")
        : "";
  }
}
