/** The lease store in a relational database. */
@org.jspecify.annotations.NullMarked
package dev.regente.election.lease.jdbc;
