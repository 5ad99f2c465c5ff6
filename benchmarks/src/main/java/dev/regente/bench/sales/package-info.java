/**
 * Benchmarks of real sales servers. They measure the sales per second, and the behaviour with large databases, with
 * misbehaving clients and under randomly injected faults.
 */
package dev.regente.bench.sales;
