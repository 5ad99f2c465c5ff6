/** Writes the trace of a simulated run, with one JSON object per line. The trace viewer displays such files. */
package dev.regente.sim.trace;
