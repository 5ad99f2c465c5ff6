/** Measures elections: failover, cold start and idle cost, compared with baseline programs and other libraries. */
package dev.regente.bench.election;
