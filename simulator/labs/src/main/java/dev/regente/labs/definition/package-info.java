/**
 * The definition of an assignment. {@link dev.regente.labs.definition.LabFiles} locates its files, which are bundled
 * or in a teacher's directory, and {@link dev.regente.labs.definition.Lab} parses its tests and their points from
 * {@code lab.yaml}.
 */
package dev.regente.labs.definition;
