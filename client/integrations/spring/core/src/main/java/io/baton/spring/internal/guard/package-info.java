/** Runs annotated methods only while the instance is active. */
@NullMarked
package io.baton.spring.internal.guard;

import org.jspecify.annotations.NullMarked;
