/** Fences the database transactions of guarded methods. */
@NullMarked
package io.baton.spring.internal.fence;

import org.jspecify.annotations.NullMarked;
