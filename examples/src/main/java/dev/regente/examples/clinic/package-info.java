/**
 * A clinic's appointment system. It demonstrates <em>degraded mode</em>: without an elected leader nothing can be
 * booked or cancelled, but every node still looks up appointments in the shared database, and says how stale its reply
 * may be.
 */
package dev.regente.examples.clinic;
