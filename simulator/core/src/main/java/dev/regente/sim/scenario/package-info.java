/**
 * Defines scenarios as immutable Java objects, and converts them to and from YAML. The YAML reader is strict: it
 * reports an unknown key, a repeated key or a value out of range as an error, with the line number.
 */
package dev.regente.sim.scenario;
