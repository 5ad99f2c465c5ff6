package dev.regente.sim.explore.kernel;

import dev.regente.sim.core.SplitMix64;
import java.nio.charset.StandardCharsets;

/**
 * Computes 64-bit content hashes that are the same in every JVM. The hash function must never change: the model checker
 * delivers the nodes' startup messages in hash order, so a different function could elect a different initial leader
 * and invalidate saved counterexamples. So can another name for the record of a message.
 */
final class ContentHashes {
    private ContentHashes() {}

    static long of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        long hash = 0x243F6A8885A308D3L ^ bytes.length;
        for (int at = 0; at < bytes.length; at += Long.BYTES) {
            long word = 0;
            for (int i = at; i < Math.min(bytes.length, at + Long.BYTES); i++) {
                word = (word << 8) | (bytes[i] & 255);
            }
            hash = SplitMix64.mix(hash ^ word) + SplitMix64.GAMMA;
        }
        return SplitMix64.mix(hash);
    }

    /** Combines two hashes; their order matters. */
    static long of(long first, long second) {
        return SplitMix64.mix(Long.rotateLeft(first, 23) * 0xD6E8FEB86659FD93L + second + SplitMix64.GAMMA);
    }
}
