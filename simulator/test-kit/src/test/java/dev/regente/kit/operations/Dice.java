package dev.regente.kit.operations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Seeded choices. Thread-safe. */
final class Dice {
    private final Random random;

    Dice(long seed) {
        // The first draws of Random hardly differ between consecutive seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    int below(int limit) {
        return random.nextInt(limit);
    }

    boolean oneIn(int chances) {
        return below(chances) == 0;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    <T> List<T> shuffle(List<T> items) {
        List<T> shuffled = new ArrayList<>(items);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    /** Sleeps for a time of which each order of magnitude is about as likely. */
    void pause() {
        Time.sleep(below(oneOf(List.of(1, 30, 300, 1500, 3000))));
    }
}
