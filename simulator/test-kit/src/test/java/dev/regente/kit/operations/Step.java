package dev.regente.kit.operations;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** One of the {@link Operations}. It draws its details from its own seed, so they stay when other steps are left out. */
record Step(Kind kind, int seed) {
    enum Kind {
        START(4),
        STOP(2),
        CLOSE(2),
        CRASH(2),
        RESTART(2),
        RACE(1),
        RESTART_ALL(1, settings -> !settings.isVolatile()),
        CHANGE_TIMES(1, settings -> !settings.isVolatile() && !settings.has("defaultTimes")),
        STEP_DOWN(2),
        HAND_OFF(3),
        TRANSFER(2),
        GIVE_UP_IN_CALLBACK(1),
        INELIGIBLE(1),
        PAUSE(1),
        BREAK_LINK(7),
        ISOLATE(3),
        BREAK_DATABASE(8, Settings::usesDatabase),
        CHANGE_CREDENTIALS(3, settings -> settings.has("security")),
        LIST(1, Settings::canChangeMembers),
        ADD(3, Settings::canChangeMembers),
        PROMOTE(1, Settings::canChangeMembers),
        REMOVE(2, Settings::canChangeMembers),
        MOVE(1, Settings::canChangeMembers),
        EDIT(2, Settings::hasDisks),
        LOSE_DISK(1, Settings::hasDisks),
        BACK_UP(2, Settings::hasDisks),
        RESTORE(2, Settings::hasDisks),
        OPEN_NAME(1, settings -> settings.has("named")),
        CLOSE_NAME(2, settings -> settings.has("named")),
        NEW_NAME(1, settings -> settings.has("named")),
        FAILOVER(2),
        SETTLE(1);

        private final int weight;

        @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
        private final Predicate<Settings> applies;

        Kind(int weight) {
            this(weight, settings -> true);
        }

        Kind(int weight, Predicate<Settings> applies) {
            this.weight = weight;
            this.applies = applies;
        }
    }

    /** Draws a first start in any order, and then other steps. {@code -Dregente.steps=START:1,SETTLE:0} overrides them. */
    static List<Step> drawPlan(Settings settings, Dice dice) {
        List<Kind> kinds = Arrays.stream(Kind.values())
                .filter(kind -> kind.applies.test(settings))
                .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
                .toList();
        List<Step> plan = new ArrayList<>();
        for (int i = 0; i <= settings.number("voters"); i++) {
            plan.add(new Step(dice.oneIn(6) ? Kind.BREAK_LINK : Kind.START, dice.below(10_000)));
        }
        for (int i = 6 + dice.below(13); i > 0; i--) {
            plan.add(new Step(dice.oneOf(kinds), dice.below(10_000)));
        }
        // The plan is drawn even if it is not used, so that the later draws of the episode stay the same.
        String given = System.getProperty("regente.steps");
        return given == null
                ? plan
                : Arrays.stream(given.split(","))
                        .map(step -> step.split(":"))
                        .map(parts -> new Step(Kind.valueOf(parts[0]), Integer.parseInt(parts[1])))
                        .toList();
    }

    @Override
    public String toString() {
        return kind + ":" + seed;
    }
}
