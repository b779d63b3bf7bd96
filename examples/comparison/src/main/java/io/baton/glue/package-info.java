/**
 * A report that one instance of a Spring Boot service sends each minute, with what its library
 * needs.
 */
@NullMarked
package io.baton.glue;

import org.jspecify.annotations.NullMarked;
