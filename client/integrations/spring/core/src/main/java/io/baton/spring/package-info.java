/**
 * Runs a Baton agent in a Spring Boot application. This package is shared by the starters for
 * Spring Boot 3.5 and 4.
 */
@NullMarked
package io.baton.spring;

import org.jspecify.annotations.NullMarked;
