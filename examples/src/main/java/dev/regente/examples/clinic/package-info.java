/**
 * A clinic's appointment system. It demonstrates <em>degraded mode</em>: while there is no elected leader, nothing can
 * be booked or cancelled, but every node still looks up appointments in the shared database. Such a reply says how
 * outdated the data may be.
 *
 * <p>Patients are identified by their <em>CPF</em>, the Brazilian taxpayer number.
 */
package dev.regente.examples.clinic;
