package dev.regente.examples.clinic;

import java.util.Set;
import java.util.TreeSet;

/**
 * The passwords and booking access codes that a client of the clinic has presented on its connection. {@link
 * BookingAccess} decides what they allow.
 *
 * @param staff whether the user knows the password of the staff
 * @param cpf the CPF (Brazilian taxpayer number) of the patient whose password the user knows, or an empty string
 * @param passwordHash the hash of that password; it no longer grants access after the password has changed
 * @param codes the booking codes that the user received or typed, each prefixed with the booking's CPF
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
