package dev.regente.election;

import java.util.List;

/**
 * Initializes the classes of a node before it starts. A class whose initialization fails, as with a full heap, can never be used
 * again in the process: a node could not recover if it first needed one then.
 */
final class ClassLoading {
    /** The classes of a running node that have static state, by package below this one. */
    static final List<String> CLASSES = List.of(
            " Algorithm Algorithm$1 Callbacks Callbacks$AllMetrics Callbacks$BackOff Election ElectionConfig"
                    + " ElectionEvent$Kind ElectionMetrics ElectionNode ElectionStartException ElectionState Eligibility Eligibility$Verdict"
                    + " NodeStarter Rehearsal RevokeReason Role Safety Security",
            "bully BullyNominator$Phase ClassicBully$First",
            "confirmation ElectionKernel$1 Outbox$Kind Outbox$Next",
            "eligibility EligibilityWatch Objection",
            "files AtomicFiles FileBytes JvmLock ProcessLock ProcessLock$Range",
            "kernel Restored Roster$Role",
            "lease.kernel RegisterAccess$Result RegisterKernel RegisterRule",
            "loop ClockWatch Durations LastingThread",
            "protocol ElectionMessage ElectionMessage$RingMessage$Kind ElectionNotice$Reason"
                    + " ElectionSettings$Times PreemptionPolicy$Kind RegisterRow Rule SafetyLevel",
            "random RandomNominator$Phase",
            "recording PublishedRole RecordingKernel",
            "ring ChangRoberts$Variant LapResult RingNominator$Phase SeenLaps",
            "runtime CallbackThread DiskThread KernelHost NodeEnd NodeLoop NodeWatch",
            "storage DiskMarks Journal RecordStore",
            "tcp Address Keyring Link$State Mesh Mesh$Disk MeshConfig$Times PeerAuthentication"
                    + " PeerAuthentication$1 TlsChannel TlsChannel$1 TlsChannel$Progress Warnings",
            "wire BundleReader BundleWriter ElectionCodec RoundKind");

    static {
        for (String line : CLASSES) {
            String[] words = line.split(" ");
            String prefix = ClassLoading.class.getPackageName() + (words[0].isEmpty() ? "." : "." + words[0] + ".");
            for (int i = 1; i < words.length; i++) {
                initialize(prefix + words[i]);
            }
        }
    }

    private ClassLoading() {}

    /** Initializes the classes, once in a process. */
    static void finish() {
        // done by the static initializer
    }

    private static void initialize(String name) {
        try {
            Class.forName(name);
        } catch (ClassNotFoundException e) {
            // removed by a tool that shrinks programs, because nothing uses it
        }
    }
}
