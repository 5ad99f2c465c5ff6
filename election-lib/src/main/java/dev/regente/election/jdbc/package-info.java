/**
 * The lease store in a relational database, and the JDBC support that it shares with guards and jobs: finds or creates
 * Regente's tables in the application's database, and runs statements with time limits.
 */
@org.jspecify.annotations.NullMarked
package dev.regente.election.jdbc;
