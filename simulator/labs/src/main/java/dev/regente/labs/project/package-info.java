/**
 * The project on a student's machine. {@link dev.regente.labs.project.StudentProject} opens one for testing; the other
 * classes generate its files for {@code lab new}.
 */
package dev.regente.labs.project;
