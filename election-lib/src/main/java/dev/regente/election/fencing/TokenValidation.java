package dev.regente.election.fencing;

/** The validation of fencing tokens that all guards share. */
final class TokenValidation {
    private TokenValidation() {}

    static void check(long token) {
        if (token < 1) {
            throw new IllegalArgumentException("a fencing token must be 1 or more, not " + token);
        }
    }

    static IllegalStateException createNestedCallError(long outerToken, long token) {
        return new IllegalStateException(
                "cannot enter the guard with token " + token + " inside work that holds it with token " + outerToken
                        + ": the call would wait for itself. Finish the outer work first");
    }
}
