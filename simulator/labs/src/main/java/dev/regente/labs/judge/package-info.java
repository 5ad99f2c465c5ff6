/**
 * Runs a lab's tests in virtual time and decides whether they pass. {@link dev.regente.labs.judge.LabTestRunner} gets
 * the student's {@linkplain dev.regente.election.kernel.Kernel kernels} from a
 * {@link dev.regente.labs.judge.KernelFactory}, so its verdicts do not depend on the kernels' language or on the
 * process in which they run.
 */
package dev.regente.labs.judge;
