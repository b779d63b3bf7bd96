package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks the bean method that serves one slot of a sharded group. It runs for each slot that this
 * instance gets, on a thread of its own, until that thread is interrupted. A handover waits for it,
 * and its transactions are fenced with the slot's epoch.
 *
 * <pre>{@code
 * @PerSlot
 * void serve(Lease lease) throws InterruptedException {
 *   while (lease.isValid()) {
 *     orders.processNext(lease.slot()); // a transactional method of another bean
 *   }
 * }
 * }</pre>
 *
 * <p>The group needs {@code sharded=true} in its properties, and can have one such method. The
 * method takes a {@link io.baton.agent.Lease} or no parameter, and must not be {@code @Async}. If
 * it throws or returns early, the slot is tried again, as {@link
 * io.baton.agent.AgentBuilder#runPerSlot} describes. For work that a request triggers, use {@link
 * OwnedSlots}.
 *
 * <p>If those requests need something that the method opens, declare it as {@code serve(Lease
 * lease, Runnable open)}. The slot then gets no requests until the method has run {@code open}. In
 * either case, a planned handover interrupts the method only after the requests have returned.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface PerSlot {
  /** A group under {@code baton.groups}. The default is {@code baton.group}. */
  String group() default "";
}
