package dev.regente.labs;

/** The first word of each message between the grader and the JVM of a submission. */
enum Op {
    // from the grader
    LOAD,
    BEGIN,
    REHEARSE,
    CREATE,
    EVENT,
    SAVE,
    RESTORE,
    ANSWER,
    // from the submission
    CALL,
    SEND,
    START_TIMER,
    STOP_TIMER,
    PERSIST,
    CHOOSE,
    PUBLISH,
    EXPLAIN,
    STATE,
    DONE,
    THREW,
    END;

    Wire write(Wire wire) {
        return wire.constant(this);
    }

    static Op read(Wire wire) {
        return wire.constant(Op.class);
    }

    /** Reads the next message, which must be this one. */
    void expect(Wire wire) {
        Op found = read(wire);
        if (found != this) {
            throw Wire.broken(found + " in place of " + this);
        }
    }
}
