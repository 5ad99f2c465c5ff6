package dev.regente.kit.operations;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings of an episode. A setting that does not apply is {@code no}, so the counts show what was really in effect.
 * {@code -Dregente.settings=voters=2,data=volatile} overrides what is drawn.
 */
final class Settings {
    private final Map<String, String> overrides = new HashMap<>();
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Dice dice;

    Settings(Dice dice) {
        this.dice = dice;
        for (String each : System.getProperty("regente.settings", "").split(",", -1)) {
            if (each.contains("=")) {
                overrides.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
            }
        }
        draw("data", true, "disk disk disk disk disk disk volatile database");
        boolean hasVoters = !usesDatabase();
        draw("algorithm", true, "BULLY RING");
        draw("safety", true, "LEASED LEASED TOKENS");
        draw("voters", true, "1 2 3 3 3 3 4 5 5");
        draw("security", hasVoters, "no no no key key tls");
        draw("named", true, "no no yes");
        draw("attached", hasVoters && !has("named"), "no no no no followsMembers fixedMembers");
        draw("witness", hasVoters && number("voters") > 1, "no no yes");
        draw("observer", hasVoters, "no no yes");
        draw("joinIfRunning", canChangeMembers(), "no no yes");
        draw("updatesPeers", canChangeMembers(), "no yes yes");
        draw("preemption", true, hasVoters ? "sticky sticky manual 2600 4000" : "sticky manual");
        draw("priorities", true, "no no yes");
        draw("spread", has("named"), "no no yes");
        draw("eligibleWhen", true, "no no yes");
        draw("task", true, "no yes yes");
        // Behind a proxy, the address of a stopped node still accepts connections.
        draw("proxy", true, "no no yes");
        draw("defaultTimes", true, "no no no yes");
        draw("heartbeat", !has("defaultTimes"), "200 250 300");
        draw("timeout", !has("defaultTimes"), "1000 1500 2000");
        draw("lease", !has("defaultTimes"), "1000 1500 2000");
    }

    /** A choice that is listed more often is drawn more often. */
    private void draw(String name, boolean applies, String choices) {
        String drawn = dice.oneOf(List.of(choices.split(" ")));
        values.put(name, applies ? overrides.getOrDefault(name, drawn) : "no");
    }

    String get(String name) {
        return values.get(name);
    }

    boolean has(String name) {
        return !get(name).equals("no");
    }

    /** Returns 0 for a setting that does not apply. */
    int number(String name) {
        return has(name) ? Integer.parseInt(get(name)) : 0;
    }

    boolean usesDatabase() {
        return get("data").equals("database");
    }

    boolean hasDisks() {
        return get("data").equals("disk");
    }

    boolean isVolatile() {
        return get("data").equals("volatile");
    }

    /** Returns whether the voters can change while the cluster runs. */
    boolean canChangeMembers() {
        return hasDisks() && !has("named") && !get("attached").equals("fixedMembers");
    }

    /** Returns whether an election can {@code stop()} and {@code start()} again. */
    boolean canStartTwice() {
        return !has("named") && !has("attached");
    }

    Map<String, String> asMap() {
        return Collections.unmodifiableMap(values);
    }

    @Override
    public String toString() {
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
