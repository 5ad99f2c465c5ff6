/**
 * Explains simulated runs by cause and effect. The classes record which event caused which, list the events that led to
 * a violation, and find where two runs differ.
 */
package dev.regente.sim.causality;
