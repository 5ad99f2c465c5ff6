/**
 * Turns submissions into grades. {@link dev.regente.labs.grading.Grader} tests one submission,
 * {@link dev.regente.labs.grading.Gradebook} and {@link dev.regente.labs.grading.GradeSheet} write the results for
 * teachers and students, and {@link dev.regente.labs.grading.SimilarityDetector} looks for copied solutions.
 */
package dev.regente.labs.grading;
