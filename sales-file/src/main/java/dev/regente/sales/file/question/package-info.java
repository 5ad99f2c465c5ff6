/**
 * Finds the questions that a user must answer before a file can be imported with the right total. {@code
 * AmbiguityDetector} passes each parsed line to one detector for each kind of ambiguity, and {@code OptionPreview}
 * computes the total that each possible answer would give.
 */
package dev.regente.sales.file.question;
