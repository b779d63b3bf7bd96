/** Actuator health integration for Spring Boot 4. */
@NullMarked
package io.baton.spring.boot4;

import org.jspecify.annotations.NullMarked;
