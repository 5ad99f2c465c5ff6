/**
 * Measures the speed of the simulator's event loop, and compares it with a minimal baseline event loop in the same
 * process.
 */
package dev.regente.bench.engine;
