package dev.regente.sim.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The only source of randomness in a simulated run. It draws each choice from a seed or repeats it from a recording,
 * and records it so that the run can be replayed.
 *
 * <p>Each choice has a label that says what it is for, and all choices with one label form a stream. With a seed, each
 * stream has its own random generator, so that one more fault, node or link does not change what the other streams
 * draw. A choice is recorded as its offset from the smallest allowed value: a 7 from the range 5 to 9 is recorded as 2.
 * A choice with only one possible value is neither drawn nor recorded.
 *
 * <p>If a replay asks for a choice that does not fit the recording, no exception is thrown. The run continues with
 * choices drawn from the seed, and {@link #divergence} reports where it diverged. Not thread-safe.
 */
public final class Choices {
    private final long seed;
    private final Recording script;
    private final boolean hasLabels;
    private final boolean zeroAfterScript;
    private final Map<String, long[]> offsetsByLabel; // never iterated; null if the recording is one sequence
    private final Recording recording;
    private final Map<String, Stream> streams = new HashMap<>(); // looked up by name, never iterated
    private int cursor;
    private String divergence;
    private Stream lastAsked;

    private Choices(
            long seed,
            Recording script,
            boolean hasLabels,
            boolean zeroAfterScript,
            Map<String, long[]> offsetsByLabel,
            boolean record) {
        this.seed = seed;
        this.script = script;
        this.hasLabels = hasLabels;
        this.zeroAfterScript = zeroAfterScript;
        this.offsetsByLabel = offsetsByLabel;
        this.recording = record ? new Recording() : null;
    }

    /** Creates a source that draws all choices from a seed. */
    public static Choices seeded(long seed) {
        return new Choices(seed, null, true, false, null, true);
    }

    /**
     * Creates a source that draws all choices from a seed and keeps no recording, which saves memory in long
     * measurements.
     */
    public static Choices unrecorded(long seed) {
        return new Choices(seed, null, true, false, null, false);
    }

    /**
     * Creates a source that repeats a recording; {@link #divergence} says where the run no longer fits the recording.
     */
    public static Choices replay(Recording recording) {
        return new Choices(0, recording, true, false, null, true);
    }

    /**
     * Creates a source that repeats the first {@code length} choices of a recording, and then draws from the seed as
     * {@link #seeded} would.
     */
    public static Choices prefix(Recording recording, int length, long seed) {
        return new Choices(seed, recording.prefix(length), true, false, null, true);
    }

    /**
     * Creates a source that takes the choices from a list of numbers, ignoring labels. Each number is reduced modulo
     * the size of the range, and all choices are zero once the list ends. Zero is always the simplest choice, so a
     * property-based testing tool that shortens the list and lowers its numbers simplifies the run.
     */
    public static Choices ofInts(List<Integer> numbers) {
        Recording script = new Recording();
        int label = script.label("any");
        numbers.forEach(number -> script.add(label, Integer.toUnsignedLong(number)));
        return new Choices(0, script, false, true, null, true);
    }

    /**
     * Creates a source that repeats the recorded choices of each stream independently of the other streams. If the run
     * makes fewer choices in one stream, the other streams still get their recorded values. That helps to simplify a
     * failing run. A recorded number that is too large is replaced by the largest allowed value, and a stream yields
     * zeros after its last recorded number.
     *
     * @param offsets the recorded choices of each stream, by label; the map is not copied
     */
    public static Choices byStream(Map<String, long[]> offsets) {
        return new Choices(0, null, true, true, offsets, true);
    }

    /**
     * Returns the stream with the given label. Every call returns the same object, so callers that choose often can
     * keep it.
     */
    public Stream stream(String label) {
        return streams.computeIfAbsent(label, Stream::new);
    }

    /** Creates a stream that is not cached, for a label that is used only once in a run. */
    Stream createUncachedStream(String label) {
        return new Stream(label);
    }

    /** Returns a choice from 0 to {@code n} - 1. */
    public int choose(String label, int n) {
        return stream(label).choose(n);
    }

    /** Returns a choice from {@code lo} to {@code hi}, both included. */
    public long between(String label, long lo, long hi) {
        return stream(label).between(lo, hi);
    }

    /** Returns the choices so far; empty for {@link #unrecorded} choices. */
    public Recording recording() {
        return recording == null ? new Recording() : recording;
    }

    /** Returns a sentence that says where a replay first diverged from its recording; empty if it has not diverged. */
    public Optional<String> divergence() {
        return Optional.ofNullable(divergence);
    }

    /** Returns the label of the most recent choice, or "none" if no choice has been made. */
    public String lastAsked() {
        return lastAsked == null ? "none" : lastAsked.label;
    }

    /** Returns how many choices of the recording being replayed were not used. */
    public int unused() {
        return script == null || divergence != null ? 0 : script.size() - cursor;
    }

    private boolean isFollowingRecording() {
        return script != null && divergence == null;
    }

    private void recordDivergence(String why) {
        if (hasLabels) {
            divergence = "at choice " + cursor + ": " + why;
        }
    }

    /** All choices with one label. */
    public final class Stream {
        private final String label;
        private long state;
        private final int recordingLabel;
        private final int scriptLabel;
        private final long[] scriptedOffsets;
        private int nextOffset;

        private Stream(String label) {
            this.label = label;
            this.state = SplitMix64.mix(seed) ^ StableHash.ofText(label);
            this.recordingLabel = recording == null ? -1 : recording.label(label);
            this.scriptLabel = script == null ? -1 : script.indexOfLabel(label);
            this.scriptedOffsets = offsetsByLabel == null ? null : offsetsByLabel.get(label);
        }

        /** Returns a choice from 0 to {@code n} - 1. */
        public int choose(int n) {
            return (int) between(0, n - 1L);
        }

        /** Returns a choice from {@code lo} to {@code hi}, both included; uniformly distributed with a seed. */
        public long between(long lo, long hi) {
            long size = hi - lo + 1;
            if (hi < lo || size <= 0) {
                throw new IllegalArgumentException("cannot choose a value for " + label + ": the range from " + lo
                        + " to " + hi + " is empty or too large");
            }
            if (size == 1) {
                return lo;
            }
            long offset = takeRecorded(size);
            if (offset < 0) {
                offset = drawUniform(size);
            }
            return lo + recordChoice(offset);
        }

        /**
         * Chooses at most one of several unlikely outcomes, and returns its number, counted from 1, or 0 if none
         * happens. For example, {@code rare(10_000, 20_000)} returns 1 with a probability of 1 %, 2 with 2 %, and
         * otherwise 0. The recording stores the result, not the random number behind it.
         *
         * @param ppm the probability of each outcome, in parts per million
         */
        public int rare(int... ppm) {
            boolean possible = false;
            for (int chance : ppm) {
                possible |= chance > 0;
            }
            if (!possible) {
                return 0;
            }
            long which = takeRecorded(ppm.length + 1L);
            if (which < 0 && zeroAfterScript) {
                which = 0; // "none"; drawing a zero instead would select the first outcome
            } else if (which < 0) {
                long drawn = drawUniform(1_000_000);
                which = 0;
                for (int i = 0; i < ppm.length && which == 0; i++) {
                    drawn -= ppm[i];
                    which = drawn < 0 ? i + 1 : 0;
                }
            } else if (which > 0 && ppm[(int) which - 1] == 0) {
                which = 0; // the recorded outcome is impossible in this run, so choose none
            }
            return (int) recordChoice(which);
        }

        /** Returns a random 64-bit number, recorded in two halves. */
        public long bits() {
            return between(0, 0xFFFFFFFFL) << 32 | between(0, 0xFFFFFFFFL);
        }

        private long recordChoice(long offset) {
            lastAsked = this;
            if (recording != null) {
                recording.add(recordingLabel, offset);
            }
            return offset;
        }

        private long drawUniform(long size) {
            if (zeroAfterScript) {
                return 0;
            }
            state += SplitMix64.GAMMA;
            long bits = SplitMix64.mix(state);
            return size <= Integer.MAX_VALUE ? ((bits >>> 32) * size) >>> 32 : (bits >>> 1) % size;
        }

        /**
         * Consumes and returns the next choice of the recording being replayed; -1 if there is none or it does not fit.
         */
        private long takeRecorded(long size) {
            if (offsetsByLabel != null) {
                return scriptedOffsets != null && nextOffset < scriptedOffsets.length
                        ? Math.min(scriptedOffsets[nextOffset++], size - 1)
                        : 0;
            }
            if (!isFollowingRecording()) {
                return -1;
            }
            if (cursor >= script.size()) {
                recordDivergence("the recording ends, but the run needs another random choice for " + label);
                return -1;
            }
            long offset = script.offset(cursor);
            if (!hasLabels) {
                cursor++;
                return offset % size;
            }
            if (script.labelAt(cursor) != scriptLabel) {
                recordDivergence("the next recorded random choice is for "
                        + script.labels.get(script.labelAt(cursor))
                        + ", but the run needs one for " + label);
                return -1;
            }
            if (offset >= size) {
                recordDivergence("the recorded value " + offset + " of the random choice for " + label
                        + " is out of range: there are now only " + size + " possible values");
                return -1;
            }
            cursor++;
            state += SplitMix64.GAMMA; // advance as a draw would, so that later draws match the original seed
            return offset;
        }
    }

    /** A sequence of recorded choices. Each is stored as its label and its offset from the smallest allowed value. */
    public static final class Recording {
        private final List<String> labels = new ArrayList<>();
        private final Map<String, Integer> indices = new HashMap<>(); // looked up by name, never iterated
        private int[] labelAt = new int[64];
        private long[] offsets = new long[64];
        private int size;

        /** Returns the index of the given label, in the order of first use, and adds the label if it is new. */
        public int label(String label) {
            Integer index = indices.get(label);
            if (index == null) {
                index = labels.size();
                labels.add(label);
                indices.put(label, index);
            }
            return index;
        }

        /** Returns the index of the given label; -1 if it never occurs. */
        int indexOfLabel(String label) {
            return indices.getOrDefault(label, -1);
        }

        /**
         * Appends a choice.
         *
         * @param label the index that {@link #label} returned
         * @param offset the chosen value minus the smallest allowed value
         */
        public void add(int label, long offset) {
            if (size == offsets.length) {
                int capacity = Math.addExact(size, size);
                labelAt = Arrays.copyOf(labelAt, capacity);
                offsets = Arrays.copyOf(offsets, capacity);
            }
            labelAt[size] = label;
            offsets[size++] = offset;
        }

        /** Returns the number of choices. */
        public int size() {
            return size;
        }

        /** Returns all labels, in the order of first use. */
        public List<String> labels() {
            return List.copyOf(labels);
        }

        /** Returns the index of the label of choice {@code i}. */
        public int labelAt(int i) {
            return labelAt[i];
        }

        /** Returns the distance of choice {@code i} from its smallest allowed value. */
        public long offset(int i) {
            return offsets[i];
        }

        /** Returns the first {@code length} choices, or all if there are fewer. */
        public Recording prefix(int length) {
            Recording copy = new Recording();
            labels.forEach(copy::label);
            for (int i = 0; i < Math.min(length, size); i++) {
                copy.add(labelAt[i], offsets[i]);
            }
            return copy;
        }
    }
}
