/** Reads scenarios from YAML. Each error message gives the line and column of the error. */
package dev.regente.sim.yaml;
