/**
 * Warm mode: the command keeps running, and a signal, an HTTP request or a shell command switches
 * its role.
 */
@NullMarked
package io.baton.run.warm;

import org.jspecify.annotations.NullMarked;
