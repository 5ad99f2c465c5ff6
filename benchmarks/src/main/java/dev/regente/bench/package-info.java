/**
 * The benchmark commands. {@code regente bench} measures elections ({@link dev.regente.bench.election}) and sales servers
 * ({@link dev.regente.bench.sales}); {@code regente sim bench} measures the simulator ({@link dev.regente.bench.engine}).
 */
package dev.regente.bench;
