/**
 * The submissions of a course, as Moodle, Canvas and Gradescope export them. A
 * {@link dev.regente.labs.submission.Submission} says which files belong to which student, and
 * {@link dev.regente.labs.submission.LatePolicy} computes the penalty for a late one.
 */
package dev.regente.labs.submission;
