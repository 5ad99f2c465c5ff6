/**
 * Compiles a student's Java code and runs it in the current JVM. {@link dev.regente.labs.program.CompiledSubmission}
 * holds the checked byte code and creates {@linkplain dev.regente.election.kernel.Kernel kernels} from it. There is no
 * isolation here: the grader uses these classes only in a child JVM.
 */
package dev.regente.labs.program;
