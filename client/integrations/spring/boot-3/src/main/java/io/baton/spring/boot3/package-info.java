/** Actuator health integration for Spring Boot 3.5. */
@NullMarked
package io.baton.spring.boot3;

import org.jspecify.annotations.NullMarked;
