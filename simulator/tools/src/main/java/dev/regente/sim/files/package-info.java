/** Reads and writes the simulator's files: scenarios, the data files that they refer to, and recorded runs. */
package dev.regente.sim.files;
