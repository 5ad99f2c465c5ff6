package dev.regente.kit;

/**
 * Thrown by {@link SimulatedNode#call} with {@link SimulatedApplication#failingCalls}. As after a lost connection, the
 * caller cannot know whether the call took effect.
 */
public final class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CallFailedException(String call) {
        super("the call '" + call + "' has failed, before or after its effect");
    }
}
