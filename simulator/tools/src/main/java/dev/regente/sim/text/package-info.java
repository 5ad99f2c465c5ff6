/** Translates the output of the simulator. */
package dev.regente.sim.text;
