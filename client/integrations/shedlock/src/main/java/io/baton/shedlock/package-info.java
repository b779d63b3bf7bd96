/** ShedLock's locks, kept by Baton. */
@NullMarked
package io.baton.shedlock;

import org.jspecify.annotations.NullMarked;
