package dev.regente.sim.algorithm;

import dev.regente.election.kernel.Kernel;
import dev.regente.election.protocol.ElectionMessage;

/**
 * The name that {@link OracleDetectorKernel} had in release 0.5. It is a supertype, so that {@code instanceof} still
 * recognizes the kernels of a run.
 *
 * @deprecated use {@link OracleDetectorKernel}
 */
@Deprecated
public sealed interface DetectorKernel extends Kernel<ElectionMessage> permits OracleDetectorKernel {
    /** See {@link OracleDetectorKernel#UNLIMITED_NANOS}. */
    long UNLIMITED_NANOS = OracleDetectorKernel.UNLIMITED_NANOS;
}
