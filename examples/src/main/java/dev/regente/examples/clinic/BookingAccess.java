package dev.regente.examples.clinic;

import dev.regente.examples.kit.Refusal;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Decides who may see and change a booking, inside one transaction.
 *
 * <p>A CPF is no secret. With the CPF alone one can book, and nothing else. A booking is opened by
 *
 * <ul>
 *   <li>its code, which the client that booked receives;
 *   <li>the password of its CPF, if the booking was made with that password, or if one connection has shown both its code and the
 *       password. So a stranger who sets the first password sees nothing of the patient;
 *   <li>the password of its CPF in any case, if the reception has set it, which has seen the patient's document;
 *   <li>the staff.
 * </ul>
 *
 * @param open whether everybody may see and change every booking
 */
record BookingAccess(ClinicDatabase data, boolean open, Proof proof) {
    /** The user name of the staff, which also names them in the list of changes. */
    static final String STAFF = "equipe";

    boolean opens(Booking it) {
        return opens(it.cpf(), it.id());
    }

    boolean opens(String cpf, String id) {
        return open
                || proof.staff()
                || data.code(cpf, id).filter(code -> knows(cpf, code)).isPresent()
                || (hasPassword(cpf) && (data.isChecked(cpf) || !data.isApart(cpf, id)));
    }

    private boolean knows(String cpf, String code) {
        return proof.codes().contains(cpf + code);
    }

    /** Whether the user has logged in with the password that this CPF has now. */
    boolean hasPassword(String cpf) {
        return data.passwordHash(cpf).equals(Optional.of(proof.hashOf(cpf)));
    }

    /** Returns the code of a booking. Who does not know it gets a new one, and the old one ends: somebody else may have it. */
    String codeOf(Booking it) {
        return data.code(it.cpf(), it.id())
                .filter(code -> knows(it.cpf(), code))
                .orElseGet(() -> {
                    data.takeOver(it);
                    if (proof.staff()) {
                        data.setApart(it); // the password may be that of a stranger
                    }
                    return data.createCode(it);
                });
    }

    /**
     * Whether a patient with a password may book this day although there is a booking that the password does not open: it may be
     * that of a stranger. There is only one for each day and CPF.
     */
    boolean mayIgnore(Booking other, LocalDate day) {
        return hasPassword(other.cpf()) && !other.day().equals(day);
    }

    /** Throws a refusal if the user has shown nothing for this CPF. */
    void require(String cpf) {
        boolean any = open
                || proof.staff()
                || hasPassword(cpf)
                || data.codes(cpf).stream().anyMatch(code -> knows(cpf, code));
        Refusal.unless(any, "401", "not-logged-in");
    }

    /** Throws a refusal if this is not the staff. */
    void requireStaff() {
        Refusal.unless(proof.staff(), "401", "staff-only");
    }

    /** Keeps a new booking apart if it was made without the password of its CPF. */
    void register(Booking made) {
        if (!hasPassword(made.cpf())) {
            data.setApart(made);
        }
    }

    /** Takes a booking from the person who made it in the patient's name, when the patient changes it. */
    void takeOver(Booking it) {
        if (hasPassword(it.cpf()) && data.isApart(it.cpf(), it.id())) {
            data.takeOver(it);
        }
    }

    /**
     * Sets the password of a patient. It opens the bookings whose codes this connection knows; if the staff sets it, all bookings,
     * whose old codes end.
     *
     * @param before the hash that was valid when the user typed the old password, if there was one
     */
    void setPassword(String cpf, Optional<String> before, String hash) {
        // another connection may have set one meanwhile
        Refusal.unless(proof.staff() || data.passwordHash(cpf).equals(before), "401", "password.exists");
        require(cpf);
        if (proof.staff()) {
            data.check(cpf);
        }
        for (String code : data.codes(cpf)) {
            if (knows(cpf, code)) {
                data.join(cpf, code);
            }
        }
        data.setPassword(cpf, hash);
    }

    /** Returns what the user has shown for this CPF, for the staff's list of changes. */
    String actor(String cpf) {
        return proof.staff()
                ? STAFF
                : hasPassword(cpf)
                        ? "paciente, com senha"
                        : data.codes(cpf).stream().anyMatch(code -> knows(cpf, code))
                                ? "paciente, com código"
                                : "alguém, só com o CPF";
    }
}
