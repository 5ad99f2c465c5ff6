/** Code that all benchmarks share: the Markdown report, timings, and the resource usage of processes. */
package dev.regente.bench.tool;
