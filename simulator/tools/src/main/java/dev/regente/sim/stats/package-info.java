/** Samples, confidence intervals, tables and charts. The same input always gives the same output. */
package dev.regente.sim.stats;
