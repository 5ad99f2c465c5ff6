/** Types that are public only for the other packages and modules of the simulator. They are not part of its API. */
package dev.regente.sim.internal;
