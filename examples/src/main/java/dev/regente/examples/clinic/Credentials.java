package dev.regente.examples.clinic;

import java.util.Set;
import java.util.TreeSet;

/**
 * The passwords and access codes that a client of the clinic has presented on its connection. An access code is a
 * secret that belongs to one booking. {@link BookingAccess} decides what these credentials allow.
 *
 * @param staff whether the user has logged in with the staff password
 * @param cpf the CPF of the patient whose password the user has presented, or an empty string
 * @param passwordHash the hash of that patient's password. It is kept so that this connection loses its access if the
 *     password is changed later
 * @param codes the access codes that the user received or typed, each prefixed with the booking's CPF
 */
record Credentials(boolean staff, String cpf, String passwordHash, Set<String> codes) {
    static final Credentials NONE = new Credentials(false, "", "", Set.of());
    static final Credentials STAFF = new Credentials(true, "", "", Set.of());

    /** Returns the hash of the password that the user has presented for a CPF, or an empty string if there is none. */
    String findPasswordHash(String otherCpf) {
        return cpf.equals(otherCpf) ? passwordHash : "";
    }

    Credentials withPassword(String newCpf, String newHash) {
        return new Credentials(false, newCpf, newHash, codes);
    }

    Credentials withCode(String codeCpf, String code) {
        Set<String> more = new TreeSet<>(codes);
        more.add(codeCpf + code);
        return new Credentials(staff, cpf, passwordHash, more);
    }
}
