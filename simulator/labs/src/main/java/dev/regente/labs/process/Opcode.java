package dev.regente.labs.process;

/** The type of a message between the grader and a submission's JVM. Each message starts with its opcode. */
enum Opcode {
    // Sent by the grader.
    LOAD,
    BEGIN,
    SIMULATE,
    CREATE,
    EVENT,
    SAVE,
    RESTORE,
    ANSWER,
    // Sent by the submission's JVM.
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

    /**
     * Writes this opcode to begin a message. Returns {@code wire}, so that the caller can append the message's fields.
     */
    GraderChannel write(GraderChannel wire) {
        return wire.writeEnum(this);
    }

    static Opcode read(GraderChannel wire) {
        return wire.readEnum(Opcode.class);
    }

    /** Reads the next opcode, and throws if it is not this one. */
    void readAndVerify(GraderChannel wire) {
        Opcode found = read(wire);
        if (found != this) {
            throw GraderChannel.createProtocolError("Expected opcode " + this + " but got " + found);
        }
    }
}
