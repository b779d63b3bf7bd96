/** A ShedLock lock provider that is backed by Baton's locks. */
@NullMarked
package io.baton.shedlock;

import org.jspecify.annotations.NullMarked;
