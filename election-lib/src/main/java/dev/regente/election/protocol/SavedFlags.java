package dev.regente.election.protocol;

import dev.regente.election.kernel.StateFields;

/** Saves flags that are rarely set, and leaves them out of the state otherwise. */
public final class SavedFlags {
    private SavedFlags() {}

    /** Saves a flag only while it is set, or restores it; see {@link StateFields#optional}. Returns the flag. */
    public static boolean optionalFlag(StateFields state, String name, boolean isSet) {
        return state.optional(name, isSet) && state.flag(name, true);
    }
}
