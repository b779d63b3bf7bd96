/**
 * The model of health that members and coordinators share: a {@link
 * io.baton.files.internal.fitness.Condition} is evidence, {@link
 * io.baton.files.internal.fitness.Fitness} is what follows from all of it, and a {@link
 * io.baton.files.internal.fitness.TrackRecord} remembers failures. Replicated decisions depend on
 * these types, so they use only the JDK.
 */
@NullMarked
package io.baton.files.internal.fitness;

import org.jspecify.annotations.NullMarked;
