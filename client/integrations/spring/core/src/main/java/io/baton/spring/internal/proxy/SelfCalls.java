package io.baton.spring.internal.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/**
 * Finds the methods of a bean that call one of its jobs on {@code this}, which no proxy sees. A job
 * has no parameters, so such a call directly follows the instruction that loads {@code this}.
 */
public final class SelfCalls extends ClassVisitor {
  private final String job;
  private final Set<String> callers = new TreeSet<>();

  private SelfCalls(String job) {
    super(SpringAsmInfo.ASM_VERSION);
    this.job = job;
  }

  /** Returns the callers' names. Classes whose files cannot be read are left out. */
  public static Set<String> callersOf(Method job, Class<?> bean) {
    SelfCalls calls = new SelfCalls(job.getName());
    ProxyObstacles.hierarchy(bean).forEach(calls::read);
    return calls.callers;
  }

  private void read(Class<?> type) {
    try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      if (file != null) {
        new ClassReader(file).accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      // The search only serves a diagnosis.
    }
  }

  @Override
  public @Nullable MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    // An override that calls its super method is already inside the guard.
    return (access & Opcodes.ACC_STATIC) != 0 || isJob(name, descriptor) ? null : new Body(name);
  }

  private boolean isJob(String name, String descriptor) {
    return name.equals(job) && descriptor.equals("()V");
  }

  private final class Body extends MethodVisitor {
    private final String caller;
    private boolean onThis;

    Body(String caller) {
      super(SpringAsmInfo.ASM_VERSION);
      this.caller = caller;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
      onThis = opcode == Opcodes.ALOAD && variable == 0;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      onThis = false;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean onInterface) {
      if (onThis && opcode != Opcodes.INVOKESTATIC && isJob(name, descriptor)) {
        callers.add(caller);
      }
      onThis = false;
    }

    /** Finds a method reference such as {@code this::send}. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      for (Object argument : arguments) {
        if (onThis
            && argument instanceof Handle target
            && isJob(target.getName(), target.getDesc())) {
          callers.add(caller);
        }
      }
      onThis = false;
    }
  }
}
