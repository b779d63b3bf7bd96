package io.baton.spring.internal.proxy;

import io.baton.agent.ActiveTask;
import io.baton.agent.LeaseTask;
import io.baton.agent.OpeningTask;
import io.baton.spring.internal.proxy.SelfCall.Timing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import org.springframework.asm.Handle;
import org.springframework.asm.Opcodes;
import org.springframework.asm.Type;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.util.ClassUtils;

/**
 * Reads the calls that one method makes on its bean. The call in a lambda, a method reference or an
 * inner class gets its timing from the code that receives that object.
 */
final class SelfCallReader extends OperandStack {
  private static final Object BEAN = new Object();
  private static final List<Class<?>> LEASE_TASKS =
      List.of(LeaseTask.class, ActiveTask.class, OpeningTask.class);
  private static final List<Class<?>> OTHER_THREADS =
      List.of(Executor.class, TaskScheduler.class, Thread.class, ThreadFactory.class, Timer.class);

  private final Class<?> bean;
  private final Set<SelfCall> calls;
  private final Set<SelfCall> notPassedOn = new HashSet<>();

  /**
   * Creates a reader that adds to {@code calls}.
   *
   * @param startsWithBean whether the method's first local variable is the bean
   */
  SelfCallReader(Class<?> bean, boolean startsWithBean, Set<SelfCall> calls) {
    this.bean = bean;
    this.calls = calls;
    setLocal(0, startsWithBean ? BEAN : UNKNOWN);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    Type type = Type.getType(descriptor);
    boolean writes = opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC;
    if (writes) {
      pop(type.getSize()).forEach(value -> passOn(value, Timing.LATER));
    }
    pop(opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD ? 1 : 0);
    if (!writes && name.startsWith("this$") && load(type).isAssignableFrom(bean)) {
      push(BEAN);
    } else if (!writes) {
      resize(type.getSize());
    }
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.ARETURN) {
      passOn(pop(1).get(0), Timing.LATER);
    }
    super.visitInsn(opcode);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean onInterface) {
    List<Object> operands = popArguments(descriptor, owner, name);
    if (opcode != Opcodes.INVOKESTATIC) {
      operands.addAll(0, pop(1));
      passOn(operands.get(0), Timing.NOW);
    }
    if (operands.indexOf(BEAN) == 0) {
      boolean virtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
      calls.add(new SelfCall(owner, name + descriptor, virtual, Timing.NOW));
    } else if (name.equals("<init>") && operands.indexOf(BEAN) == 1 && owner.contains("$")) {
      pop(1);
      pushCall(new SelfCall(owner, SelfCall.INNER_CLASS, false, Timing.NOW));
    }
    resize(Type.getReturnType(descriptor).getSize());
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    List<Object> captured = popArguments(descriptor, bootstrap.getOwner(), name);
    if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && captured.indexOf(BEAN) == 0
        && arguments[1] instanceof Handle body) {
      boolean virtual =
          body.getTag() == Opcodes.H_INVOKEVIRTUAL || body.getTag() == Opcodes.H_INVOKEINTERFACE;
      pushCall(new SelfCall(body.getOwner(), body.getName() + body.getDesc(), virtual, Timing.NOW));
    } else {
      resize(Type.getReturnType(descriptor).getSize());
    }
  }

  @Override
  public void visitEnd() {
    calls.addAll(notPassedOn);
  }

  private void pushCall(SelfCall call) {
    notPassedOn.add(call);
    push(call);
  }

  private void passOn(Object value, Timing timing) {
    if (value instanceof SelfCall call) {
      notPassedOn.remove(call);
      calls.add(call.at(timing));
    }
  }

  /** Returns one value for each parameter. */
  private List<Object> popArguments(String descriptor, String owner, String name) {
    List<Object> arguments = new ArrayList<>();
    Type[] parameters = Type.getArgumentTypes(descriptor);
    for (int i = parameters.length - 1; i >= 0; i--) {
      Object value = pop(parameters[i].getSize()).get(0);
      if (value instanceof SelfCall) {
        passOn(value, timingOf(load(Type.getObjectType(owner)), name, load(parameters[i])));
      }
      arguments.add(0, value);
    }
    return arguments;
  }

  private static Timing timingOf(Class<?> receiver, String method, Class<?> parameter) {
    if (LEASE_TASKS.contains(parameter)) {
      return Timing.UNDER_LEASE;
    }
    if (ScheduledTaskRegistrar.class.isAssignableFrom(receiver)
        || Task.class.isAssignableFrom(receiver)) {
      return parameter == Runnable.class ? Timing.REGISTERED : Timing.LATER;
    }
    boolean later =
        OTHER_THREADS.stream().anyMatch(type -> type.isAssignableFrom(receiver))
            || receiver.getEnclosingClass() == Thread.class
            || (CompletionStage.class.isAssignableFrom(receiver) && method.endsWith("Async"));
    return later ? Timing.LATER : Timing.NOW;
  }

  /** Returns {@code void} for a class of an optional library that is missing. */
  private Class<?> load(Type type) {
    try {
      return ClassUtils.forName(type.getClassName(), bean.getClassLoader());
    } catch (ClassNotFoundException | LinkageError missing) {
      return void.class;
    }
  }
}
