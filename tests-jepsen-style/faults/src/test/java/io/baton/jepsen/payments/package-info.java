/** A Spring JPA service that must pay each order once, although its instances freeze and die. */
package io.baton.jepsen.payments;
