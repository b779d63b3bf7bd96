/** An agent in a Spring Boot application; what is the same for Boot 3.5 and 4. */
@NullMarked
package io.baton.spring;

import org.jspecify.annotations.NullMarked;
