/**
 * Programs that elect a leader with other libraries, for comparison with Regente. Each program runs one node and
 * reports the leader in the format of {@code regente node --events json}. The same benchmark, {@code regente bench
 * failover --beside}, can therefore measure both Regente and these libraries.
 */
package dev.regente.comparison;
