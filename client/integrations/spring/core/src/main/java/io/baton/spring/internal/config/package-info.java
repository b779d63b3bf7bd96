/** Turns properties into an agent, and reports configuration mistakes. */
@NullMarked
package io.baton.spring.internal.config;

import org.jspecify.annotations.NullMarked;
