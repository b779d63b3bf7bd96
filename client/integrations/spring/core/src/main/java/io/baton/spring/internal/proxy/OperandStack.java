package io.baton.spring.internal.proxy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;

/**
 * Follows a method's operand stack and local variables, so that a subclass knows the arguments of
 * each call. A value is any object that the subclass has pushed, or else {@link #UNKNOWN}. Spring's
 * copy of ASM has no analyzer.
 */
abstract class OperandStack extends MethodVisitor {
  static final Object UNKNOWN = new Object();

  private final Map<Integer, Object> locals = new HashMap<>();
  private final Map<Label, List<Object>> atLabel = new HashMap<>();
  private List<Object> slots = new ArrayList<>();
  private boolean reachable = true;

  OperandStack() {
    super(SpringAsmInfo.ASM_VERSION);
  }

  final void setLocal(int index, Object value) {
    locals.put(index, value);
  }

  final void push(Object value) {
    slots.add(value);
  }

  /** Removes slots, and returns them with the topmost last. A long or a double has two slots. */
  final List<Object> pop(int count) {
    List<Object> top = slots.subList(Math.max(0, slots.size() - count), slots.size());
    List<Object> popped = new ArrayList<>(Collections.nCopies(count - top.size(), UNKNOWN));
    popped.addAll(top);
    top.clear();
    return popped;
  }

  /** Pushes unknown values, or pops values if the change is negative. */
  final void resize(int change) {
    pop(Math.max(0, -change));
    slots.addAll(Collections.nCopies(Math.max(0, change), UNKNOWN));
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2) {
      List<Object> copied = pop(1 + (opcode - Opcodes.DUP) / 3);
      List<Object> skipped = pop((opcode - Opcodes.DUP) % 3);
      Stream.of(copied, skipped, copied).forEach(slots::addAll);
    } else if (opcode == Opcodes.SWAP) {
      List<Object> top = pop(2);
      Collections.reverse(top);
      slots.addAll(top);
    } else if ((opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN)
        || opcode == Opcodes.ATHROW) {
      reachable = false;
    } else {
      resize(sizeChange(opcode));
    }
  }

  /** The effect of an instruction without operands, from chapter 6 of the JVM specification. */
  private static int sizeChange(int opcode) {
    if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
      return -1 - (opcode - Opcodes.IADD) % 2; // in the order int, long, float, double
    }
    return switch (opcode) {
      case Opcodes.LCONST_0, Opcodes.LCONST_1, Opcodes.DCONST_0, Opcodes.DCONST_1 -> 2;
      case Opcodes.I2L, Opcodes.I2D, Opcodes.F2L, Opcodes.F2D -> 1;
      case Opcodes.IALOAD,
          Opcodes.FALOAD,
          Opcodes.AALOAD,
          Opcodes.BALOAD,
          Opcodes.CALOAD,
          Opcodes.SALOAD ->
          -1;
      case Opcodes.ISHL, Opcodes.LSHL, Opcodes.ISHR, Opcodes.LSHR, Opcodes.IUSHR, Opcodes.LUSHR ->
          -1;
      case Opcodes.IAND, Opcodes.IOR, Opcodes.IXOR, Opcodes.FCMPL, Opcodes.FCMPG -> -1;
      case Opcodes.L2I, Opcodes.L2F, Opcodes.D2I, Opcodes.D2F -> -1;
      case Opcodes.POP, Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> -1;
      case Opcodes.POP2, Opcodes.LAND, Opcodes.LOR, Opcodes.LXOR -> -2;
      case Opcodes.IASTORE,
          Opcodes.FASTORE,
          Opcodes.AASTORE,
          Opcodes.BASTORE,
          Opcodes.CASTORE,
          Opcodes.SASTORE ->
          -3;
      case Opcodes.LCMP, Opcodes.DCMPL, Opcodes.DCMPG -> -3;
      case Opcodes.LASTORE, Opcodes.DASTORE -> -4;
      default -> opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.FCONST_2 ? 1 : 0;
    };
  }

  @Override
  public void visitVarInsn(int opcode, int index) {
    switch (opcode) {
      case Opcodes.ALOAD -> push(locals.getOrDefault(index, UNKNOWN));
      case Opcodes.ASTORE -> setLocal(index, pop(1).get(0));
      case Opcodes.ILOAD, Opcodes.FLOAD -> resize(1);
      case Opcodes.LLOAD, Opcodes.DLOAD -> resize(2);
      case Opcodes.ISTORE, Opcodes.FSTORE -> resize(-1);
      case Opcodes.LSTORE, Opcodes.DSTORE -> resize(-2);
      default -> {}
    }
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    resize(opcode == Opcodes.NEWARRAY ? 0 : 1);
  }

  @Override
  public void visitLdcInsn(Object value) {
    resize(value instanceof Long || value instanceof Double ? 2 : 1);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    if (opcode != Opcodes.CHECKCAST) {
      pop(opcode == Opcodes.NEW ? 0 : 1);
      push(UNKNOWN);
    }
  }

  @Override
  public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
    resize(1 - dimensions);
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    boolean compares = opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE;
    pop(opcode == Opcodes.GOTO ? 0 : compares ? 2 : 1);
    jumpTo(label);
    reachable = opcode != Opcodes.GOTO;
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
    visitLookupSwitchInsn(otherwise, new int[0], cases);
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
    pop(1);
    Stream.concat(Stream.of(otherwise), Stream.of(cases)).forEach(this::jumpTo);
    reachable = false;
  }

  @Override
  public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
    atLabel.put(handler, new ArrayList<>(List.of(UNKNOWN)));
  }

  @Override
  public void visitLabel(Label label) {
    if (reachable) {
      jumpTo(label);
    }
    slots = new ArrayList<>(atLabel.getOrDefault(label, List.of()));
    reachable = reachable || atLabel.containsKey(label);
  }

  /** A slot stays known only if all paths to the label agree on its value. */
  private void jumpTo(Label label) {
    List<Object> merged = atLabel.computeIfAbsent(label, any -> new ArrayList<>(slots));
    for (int i = 0; i < merged.size(); i++) {
      if (i >= slots.size() || !merged.get(i).equals(slots.get(i))) {
        merged.set(i, UNKNOWN);
      }
    }
  }
}
