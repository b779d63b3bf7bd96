/** Decides the order of restarts and reclones, whom they would harm, and when they have ended. */
@NullMarked
package io.baton.operator.internal.replica;

import org.jspecify.annotations.NullMarked;
