/**
 * Reads trace files (the event logs of runs), shows them as HTML pages, and exports them to other tools. Also merges
 * the traces of real nodes into one trace.
 */
package dev.regente.sim.view;
