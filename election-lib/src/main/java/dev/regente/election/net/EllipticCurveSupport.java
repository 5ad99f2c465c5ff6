package dev.regente.election.net;

import java.security.PublicKey;
import java.security.Security;

/**
 * Detects a Java runtime without support for elliptic curves. Up to Java 21 that support is in a module which {@code
 * jlink} omits by default. Without this check, valid keys would be reported as damaged on such a runtime.
 */
final class EllipticCurveSupport {
    /** The error text for a runtime without elliptic curves, which says what to do. */
    static final String MISSING =
            "this Java runtime lacks the module jdk.crypto.ec, which elliptic curves need: add it to --add-modules of jlink";

    private EllipticCurveSupport() {}

    static boolean isMissing() {
        return Security.getProviders("KeyFactory.EC") == null;
    }

    /**
     * Throws if {@code key} cannot be used because this runtime lacks elliptic curves. {@code name} identifies the
     * key's file in the error message.
     */
    static void requireSupportForKey(PublicKey key, String name) throws CredentialException {
        if (isMissing() && Security.getProviders("KeyFactory." + key.getAlgorithm()) == null) {
            throw new CredentialException("the key in " + name + " cannot be used, because " + MISSING);
        }
    }
}
