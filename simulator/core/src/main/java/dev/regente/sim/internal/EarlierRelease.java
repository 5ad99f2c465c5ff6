package dev.regente.sim.internal;

import dev.regente.election.protocol.LegacyBehaviour;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The releases whose kernels, faults and checks a run can ask for, oldest first. Each row has the entry of {@code
 * cluster.settings} that asks for the release, and the newest file formats that the release wrote. This build writes the
 * formats that follow those of the last row.
 *
 * <p>{@code legacy-checks} has no row, because it selects only the checks of release 0.7, and implies none of these.
 */
public enum EarlierRelease {
    V0_8(8, "legacy-0-8", 6, 2),
    V0_9(9, "legacy-0-9", 7, 3),
    V0_10(10, "legacy-0-10", 8, 4),
    V0_11(11, "legacy-0-11", 9, 5),
    V0_12(12, "legacy-0-12", 10, 6);

    private static final EarlierRelease[] ALL = values();

    public static final int CURRENT_RUN_FORMAT = ALL[ALL.length - 1].runFormat + 1;
    public static final int CURRENT_COUNTEREXAMPLE_FORMAT = ALL[ALL.length - 1].counterexampleFormat + 1;

    private final int minorVersion;
    public final String setting;
    public final int runFormat;
    private final int counterexampleFormat;

    EarlierRelease(int minorVersion, String setting, int runFormat, int counterexampleFormat) {
        this.minorVersion = minorVersion;
        this.setting = setting;
        this.runFormat = runFormat;
        this.counterexampleFormat = counterexampleFormat;
    }

    /** Returns the oldest release that a cluster's settings ask for. */
    public static Optional<EarlierRelease> of(Map<String, String> settings) {
        return findOldest(each -> "true".equals(settings.get(each.setting)));
    }

    /** Returns the release as which a recording replays; empty for the current format. */
    public static Optional<EarlierRelease> ofRunFormat(int format) {
        return findOldest(each -> format <= each.runFormat);
    }

    /** Returns the release as which a counterexample replays; empty for the current format. */
    public static Optional<EarlierRelease> ofCounterexampleFormat(int format) {
        return findOldest(each -> format <= each.counterexampleFormat);
    }

    /** Returns what the library's kernels do differently under a cluster's settings. */
    public static Set<LegacyBehaviour> kernelBehaviour(Map<String, String> settings, boolean staggers) {
        return LegacyBehaviour.ofRecording(
                staggers, of(settings).map(each -> each.minorVersion).orElse(Integer.MAX_VALUE));
    }

    /** Returns whether a cluster's settings ask for this release or an older one. */
    public boolean covers(Map<String, String> settings) {
        return of(settings).filter(asked -> asked.minorVersion <= minorVersion).isPresent();
    }

    private static Optional<EarlierRelease> findOldest(Predicate<EarlierRelease> test) {
        for (EarlierRelease each : ALL) {
            if (test.test(each)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
