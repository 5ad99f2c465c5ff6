/**
 * Computes statistics over the results of simulated runs, such as means and confidence intervals, and presents them as
 * tables and charts. The same input always gives the same output.
 */
package dev.regente.sim.stats;
