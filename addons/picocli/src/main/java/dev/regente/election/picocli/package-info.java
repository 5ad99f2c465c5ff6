/**
 * Command-line options of an election node for picocli: converters for durations and policies, and mixins with the
 * options that every command that runs a node needs.
 */
@NullMarked
package dev.regente.election.picocli;

import org.jspecify.annotations.NullMarked;
