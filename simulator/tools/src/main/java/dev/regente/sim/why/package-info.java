/** Explains why a recorded simulation run failed, by finding the event at which the failure became likely. */
package dev.regente.sim.why;
