package dev.regente.election;

import dev.regente.election.kernel.Roster;
import java.util.Locale;

/** The role of a node: what it may do in elections. */
public enum Role {
    /** Votes and may lead. */
    VOTER,
    /** Votes and never leads. */
    WITNESS,
    /** Does not vote; only learns which node leads. */
    OBSERVER;

    /**
     * Reads {@code voter}, {@code witness} or {@code observer}.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static Role parse(String text) {
        for (Role role : values()) {
            if (role.name().equals(text.toUpperCase(Locale.ROOT))) {
                return role;
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not a role: voter, witness or observer");
    }

    /** Converts this role to the type that the protocol code uses internally. */
    Roster.Role toRosterRole() {
        return Roster.Role.valueOf(name());
    }
}
