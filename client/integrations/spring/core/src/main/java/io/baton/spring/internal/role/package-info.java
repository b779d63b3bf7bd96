/** Follows role changes, and ties the agent to the application's lifecycle. */
@NullMarked
package io.baton.spring.internal.role;

import org.jspecify.annotations.NullMarked;
