/** Kills real coordinators while their file operations stall or fail. */
@NullMarked
package io.baton.jepsen.disk;

import org.jspecify.annotations.NullMarked;
