package dev.regente.examples.clinic;

import dev.regente.examples.kit.Refusal;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Decides who may see and change a booking at the clinic. An instance is used within one database transaction.
 *
 * <p>Patients are identified by their {@linkplain dev.regente.examples.clinic CPF}. A CPF is not secret, so knowing it
 * is enough to make a booking, but not to see or change a booking. Access is granted to:
 *
 * <ul>
 * <li>anyone with the booking's access code, a short secret that is given to the client that made the booking;
 * <li>anyone with the CPF's password, if the booking is <em>linked</em> to the password. A booking is linked if it was
 * made with the password, or if a user has presented both its code and the password on the same connection. So a
 * stranger who sets the first password of a CPF sees none of the patient's bookings;
 * <li>anyone with the CPF's password, for all bookings, if the clinic's staff set that password after checking the
 * patient's identity document;
 * <li>the staff.
 * </ul>
 *
 * @param open whether everybody may see and change every booking
 * @param credentials the passwords and access codes that the user has presented on this connection
 */
record BookingAccess(ClinicDatabase data, boolean open, Credentials credentials) {
    /** The user name of the staff, which also identifies them in the audit log. */
    static final String STAFF = "equipe";

    boolean canAccess(Booking booking) {
        return canAccess(booking.cpf(), booking.id());
    }

    boolean canAccess(String cpf, String id) {
        return open
                || credentials.staff()
                || data.findCode(cpf, id)
                        .filter(code -> hasPresentedCode(cpf, code))
                        .isPresent()
                || (isLoggedInWithPassword(cpf) && (data.isIdentityVerified(cpf) || !data.isUnlinked(cpf, id)));
    }

    private boolean hasPresentedCode(String cpf, String code) {
        return credentials.codes().contains(cpf + code);
    }

    /** Returns whether the user has logged in with the password that this CPF has now. */
    boolean isLoggedInWithPassword(String cpf) {
        return data.findPasswordHash(cpf).equals(Optional.of(credentials.findPasswordHash(cpf)));
    }

    /**
     * Returns the access code of a booking. If the user has not presented the current code, issues a new code and
     * revokes the old code, because a stranger may know the old code. The booking is then also linked to the CPF's
     * password, unless the user is a member of staff.
     */
    String getOrIssueCode(Booking booking) {
        return data.findCode(booking.cpf(), booking.id())
                .filter(code -> hasPresentedCode(booking.cpf(), code))
                .orElseGet(() -> {
                    data.linkToPasswordAndRevokeCode(booking);
                    if (credentials.staff()) {
                        // The CPF's password may have been set by a stranger, so it must not give access to this
                        // booking.
                        data.markUnlinked(booking);
                    }
                    return data.getOrCreateCode(booking);
                });
    }

    /**
     * Returns whether the user may book {@code day} although the same CPF already has the booking {@code other}, which
     * the user cannot access. A stranger may have made that booking, so it must not block a patient who is logged in
     * with the password. The two days must differ, because a CPF can have only one booking per specialist and day.
     */
    boolean canBookDespite(Booking other, LocalDate day) {
        return isLoggedInWithPassword(other.cpf()) && !other.day().equals(day);
    }

    /** Throws a {@link Refusal} unless the user has presented a password or code for this CPF, or needs none. */
    void requireCredentials(String cpf) {
        boolean any = open
                || credentials.staff()
                || isLoggedInWithPassword(cpf)
                || data.findCodes(cpf).stream().anyMatch(code -> hasPresentedCode(cpf, code));
        Refusal.unless(any, "401", "not-logged-in");
    }

    /** Throws a {@link Refusal} unless the user is logged in as staff. */
    void requireStaff() {
        Refusal.unless(credentials.staff(), "401", "staff-only");
    }

    /**
     * If a new booking was made without the CPF's password, marks the booking as unlinked, which means that the
     * password alone gives no access to it.
     */
    void markUnlinkedIfNoPassword(Booking made) {
        if (!isLoggedInWithPassword(made.cpf())) {
            data.markUnlinked(made);
        }
    }

    /**
     * Transfers a booking that was made without the password to the logged-in patient, and revokes its code. Called
     * when the patient changes the booking.
     */
    void transferToPatient(Booking booking) {
        if (isLoggedInWithPassword(booking.cpf()) && data.isUnlinked(booking.cpf(), booking.id())) {
            data.linkToPasswordAndRevokeCode(booking);
        }
    }

    /**
     * Sets a patient's password, and links it to the bookings whose codes this connection has presented. A password
     * that the staff sets is linked to all bookings of the CPF, and the old codes of those bookings are revoked.
     *
     * @param before the hash of the old password that the user entered, or empty if the CPF had no password
     */
    void setPassword(String cpf, Optional<String> before, String hash) {
        // Another connection may have set a password in the meantime.
        Refusal.unless(credentials.staff() || data.findPasswordHash(cpf).equals(before), "401", "password.exists");
        requireCredentials(cpf);
        if (credentials.staff()) {
            data.markIdentityVerified(cpf);
        }
        for (String code : data.findCodes(cpf)) {
            if (hasPresentedCode(cpf, code)) {
                data.linkToPassword(cpf, code);
            }
        }
        data.setPassword(cpf, hash);
    }

    /** Describes how the user authenticated for this CPF, for the audit log. */
    String describeActor(String cpf) {
        return credentials.staff()
                ? STAFF
                : isLoggedInWithPassword(cpf)
                        ? "paciente, com senha"
                        : data.findCodes(cpf).stream().anyMatch(code -> hasPresentedCode(cpf, code))
                                ? "paciente, com código"
                                : "alguém, só com o CPF";
    }
}
