/**
 * The command line of the simulator. The exit status is 0 if all properties held, 1 if a property was violated, and 2
 * if the input is invalid.
 */
package dev.regente.sim.cli;
