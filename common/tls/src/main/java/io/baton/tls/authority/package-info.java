/**
 * A simple private certificate authority for getting started. This is the only package that
 * requires Bouncy Castle.
 */
@NullMarked
package io.baton.tls.authority;

import org.jspecify.annotations.NullMarked;
