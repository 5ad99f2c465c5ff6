package dev.regente.sim.run;

import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Fingerprint;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.Simulation;
import dev.regente.sim.core.World;
import java.util.List;
import java.util.Optional;

/**
 * The name that {@link IntermediateHashes} had in release 0.5. It is a supertype, so that it can hold the result of
 * {@link RunFile#trail}, and therefore has no constructor.
 *
 * @deprecated use {@link IntermediateHashes}
 */
@Deprecated
public sealed interface RunTrail permits IntermediateHashes {
    // A default method here would make NONE null: the JVM would then initialize this interface before its subtype.

    /** See {@link IntermediateHashes#NONE}. */
    RunTrail NONE = IntermediateHashes.NONE;

    /** See {@link IntermediateHashes#apart}. */
    List<Fingerprint> apart();

    /** See {@link IntermediateHashes#every}. */
    int every();

    /** See {@link IntermediateHashes#hashes}. */
    List<Integer> hashes();

    /** See {@link IntermediateHashes#describeDifferingAspects}. */
    Optional<String> ingredients(RunTrail now);

    /** @deprecated use {@link IntermediateHashes.Recorder} */
    @Deprecated
    final class Recorder implements Checker {
        private final IntermediateHashes.Recorder recorder = new IntermediateHashes.Recorder();

        /** See {@link IntermediateHashes.Recorder#attachTo}. */
        public void begin(Simulation of) {
            recorder.attachTo(of);
        }

        @Override
        public void after(Occurrence o, World world) {
            recorder.after(o, world);
        }

        /** See {@link IntermediateHashes.Recorder#build}. */
        public RunTrail trail() {
            return recorder.build();
        }

        /** See {@link IntermediateHashes.Recorder#describeFirstDifference}. */
        public Optional<String> firstDifference(RunTrail recorded) {
            return recorder.describeFirstDifference((IntermediateHashes) recorded);
        }
    }
}
