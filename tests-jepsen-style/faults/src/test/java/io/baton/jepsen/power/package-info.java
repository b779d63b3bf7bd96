/** Power cuts that drop unsynced data, under real file systems. */
@NullMarked
package io.baton.jepsen.power;

import org.jspecify.annotations.NullMarked;
