/**
 * A clinic's appointments. It demonstrates <em>degraded mode</em>: without a coordinator nothing can be booked or cancelled, but
 * every node still finds appointments in the shared database, and says how old its reply may be.
 */
package dev.regente.examples.clinic;
