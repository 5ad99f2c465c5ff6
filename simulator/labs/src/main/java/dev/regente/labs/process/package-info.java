/**
 * Compiles and runs untrusted submissions in child processes, with time limits and in a {@link
 * dev.regente.labs.process.Sandbox}. {@link dev.regente.labs.process.CompilerProcess} and {@link
 * dev.regente.labs.process.KernelProcess} run in the grader's JVM. {@link dev.regente.labs.process.CompilerMain} and
 * {@link dev.regente.labs.process.KernelMain} run in the child JVMs. The two sides communicate over a {@link
 * dev.regente.labs.process.GraderChannel}.
 */
package dev.regente.labs.process;
