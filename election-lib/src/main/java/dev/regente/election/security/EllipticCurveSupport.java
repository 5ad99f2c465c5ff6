package dev.regente.election.security;

import java.security.PublicKey;
import java.security.Security;

/**
 * Detects a Java runtime without support for elliptic curves. Up to Java 21 that support is in a module which {@code
 * jlink} omits by default, and valid keys then look damaged.
 */
final class EllipticCurveSupport {
    /** What is wrong with such a runtime, and what to do. */
    static final String MISSING =
            "this Java runtime lacks the module jdk.crypto.ec, which elliptic curves need: add it to --add-modules of jlink";

    private EllipticCurveSupport() {}

    static boolean areMissing() {
        return Security.getProviders("KeyFactory.EC") == null;
    }

    /**
     * Throws if {@code key} cannot be used because this runtime lacks elliptic curves. {@code name} identifies the
     * key's file in the error message.
     */
    static void requireFor(PublicKey key, String name) throws CredentialException {
        if (areMissing() && Security.getProviders("KeyFactory." + key.getAlgorithm()) == null) {
            throw new CredentialException("the key in " + name + " cannot be used, because " + MISSING);
        }
    }
}
