/** Tests of the classes that run and observe child processes. */
@NullMarked
package io.baton.jepsen.cluster;

import org.jspecify.annotations.NullMarked;
