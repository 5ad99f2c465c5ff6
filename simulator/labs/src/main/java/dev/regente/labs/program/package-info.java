/**
 * Compiles a student's Java code and runs it in the current JVM. {@link dev.regente.labs.program.CompiledSubmission} holds the
 * checked byte code and creates kernels (instances of the student's algorithm) from it. There is no isolation here: the
 * grader uses these classes only in a child JVM.
 */
package dev.regente.labs.program;
