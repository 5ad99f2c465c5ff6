/** The systems that the explorer can search: scenarios, and hand-written models whose state is packed into bits. */
package dev.regente.sim.explore.system;
