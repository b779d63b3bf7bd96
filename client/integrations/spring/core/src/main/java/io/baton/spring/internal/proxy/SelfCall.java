package io.baton.spring.internal.proxy;

/**
 * A call in a bean's bytecode whose receiver is the bean itself.
 *
 * @param owner the internal name of the class that the instruction names
 * @param signature the method's name and descriptor, or {@link #INNER_CLASS}
 * @param virtual whether a subclass's override receives the call
 */
record SelfCall(String owner, String signature, boolean virtual, Timing timing) {
  /** Stands for all methods of an inner class that has a reference to the bean. */
  static final String INNER_CLASS = "*";

  /** When a call happens. All but the first are for lambdas, references and inner classes. */
  enum Timing {
    /** Before the calling method returns, as far as its code shows. */
    NOW,
    /** On another thread, or after the calling method has returned. */
    LATER,
    /** As a task of a {@code ScheduledTaskRegistrar}. */
    REGISTERED,
    /** As a task that the agent runs under a lease. */
    UNDER_LEASE
  }

  SelfCall at(Timing other) {
    return new SelfCall(owner, signature, virtual, other);
  }
}
