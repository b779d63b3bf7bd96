/**
 * A billing service that runs as several instances, of which one charges fees and books payments.
 */
package io.baton.example.billing;
