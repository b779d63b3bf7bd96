@NullMarked
package io.baton.jepsen.bench;

import org.jspecify.annotations.NullMarked;
