/**
 * Classes that the starter's components share. Nothing in this package or below it is public API.
 */
@NullMarked
package io.baton.spring.internal;

import org.jspecify.annotations.NullMarked;
