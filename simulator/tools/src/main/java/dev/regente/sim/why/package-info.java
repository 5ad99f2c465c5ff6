/** Finds the event after which a recorded run was likely to fail. */
package dev.regente.sim.why;
