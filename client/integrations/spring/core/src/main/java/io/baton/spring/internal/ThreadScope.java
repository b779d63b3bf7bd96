package io.baton.spring.internal;

import java.lang.StackWalker.StackFrame;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fact about the current thread's work, such as its lease, that holds until the scope is closed.
 * Only the thread that opened a scope may use it. Scopes may be closed in any order.
 *
 * <p>A scope that stayed on a pooled thread would let later tasks run under an old grant. Closing
 * therefore needs no memory. That is not enough: a stack overflow can prevent the call, and with a
 * full heap the JVM can discard compiled frames without running their {@code finally} blocks. So a
 * scope counts only while its owner, the method that has to close it, is on the stack.
 */
public abstract class ThreadScope implements AutoCloseable {
  private static final ThreadLocal<@Nullable ThreadScope> INNERMOST = new ThreadLocal<>();
  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private @Nullable ThreadScope outer;

  /** Matches the owner's frame. It is null unless the scope is open. */
  private @Nullable Predicate<StackFrame> owner;

  protected ThreadScope() {}

  /** Opens a scope whose owner is the nearest calling method outside the scope classes. */
  protected static <S extends ThreadScope> S open(S scope) {
    StackFrame caller = STACK.walk(frames -> callers(frames).findFirst()).orElseThrow();
    return open(
        scope,
        frame ->
            frame.getDeclaringClass() == caller.getDeclaringClass()
                && frame.getMethodName().equals(caller.getMethodName()));
  }

  static <S extends ThreadScope> S open(S scope, Predicate<StackFrame> owner) {
    // The caller's own frame must not vouch for a scope that an earlier call has left behind.
    for (ThreadScope each = INNERMOST.get(); each != null; each = each.outer) {
      if (!each.isOwned(1)) {
        each.close();
      }
    }
    ThreadScope opened = scope;
    opened.outer = INNERMOST.get();
    INNERMOST.set(opened);
    opened.owner = owner;
    return scope;
  }

  /** Returns this thread's open scopes of one kind, innermost first. */
  protected static <S extends ThreadScope> Stream<S> scopes(Class<S> kind) {
    return chain().filter(kind::isInstance).filter(ThreadScope::verify).map(kind::cast);
  }

  private static Stream<ThreadScope> chain() {
    return Stream.iterate(INNERMOST.get(), Objects::nonNull, scope -> scope.outer);
  }

  private static Stream<StackFrame> callers(Stream<StackFrame> frames) {
    return frames.dropWhile(frame -> ThreadScope.class.isAssignableFrom(frame.getDeclaringClass()));
  }

  private boolean verify() {
    if (!isOwned(0)) {
      close();
    }
    return owner != null;
  }

  private boolean isOwned(int skippedCallers) {
    Predicate<StackFrame> wanted = owner;
    return wanted != null
        && STACK.walk(frames -> callers(frames).skip(skippedCallers).anyMatch(wanted));
  }

  @Override
  public final void close() {
    owner = null;
    ThreadScope innermost = INNERMOST.get();
    while (innermost != null && innermost.owner == null) {
      innermost = innermost.outer;
    }
    INNERMOST.set(innermost);
  }
}
