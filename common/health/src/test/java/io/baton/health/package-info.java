@org.jspecify.annotations.NullMarked
package io.baton.health;
