/** Runs message listeners only while the instance is active. */
@NullMarked
package io.baton.spring.internal.listeners;

import org.jspecify.annotations.NullMarked;
