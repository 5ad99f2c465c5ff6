package dev.regente.examples.clinic;

import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.Sql;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Makes, finds, moves and cancels the clinic's bookings within one database transaction. If a request breaks a rule, a
 * {@link Refusal} is thrown, which rolls the transaction back.
 *
 * <p>Each specialist has a fixed number of places (appointment times) per day. A patient may have one future booking
 * per specialist, or one entry in the waiting list of a full day.
 *
 * <p>Patients are identified by their {@linkplain dev.regente.examples.clinic CPF}. A CPF is not secret, so a stranger
 * can book with it. Such a booking does not count towards the limit of the real patient, if the patient logs in with a
 * password. {@link BookingAccess} decides what the user may see and change.
 */
final class Agenda {
    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern("dd/MM/uuuu HH:mm:ss");
    private static final int DAYS_AHEAD = 180;
    private static final int MAX_WAITING = 20;
    private static final int REMINDER_DAYS = 2;

    final ClinicDatabase data;

    private final BookingRules rules;
    private final BookingAccess access;
    private final LocalDateTime now;
    private final LocalDate today;

    Agenda(Sql db, BookingRules rules, Credentials credentials) {
        this.data = new ClinicDatabase(db);
        this.rules = rules;
        this.access = new BookingAccess(data, rules.open(), credentials);
        this.now = LocalDateTime.now(rules.clock());
        this.today = now.toLocalDate();
    }

    /**
     * Returns the patient's future bookings that this user may see, earliest first, followed by the waiting list
     * entries. An empty {@code specialty} selects all specialists.
     */
    List<Booking> findBookings(String cpf, String specialty) {
        access.requireCredentials(cpf);
        return data.findByPatient(cpf, specialty, today).stream()
                .filter(access::canAccess)
                .map(this::withWaitingPosition)
                .sorted(Comparator.comparing(Booking::isWaiting)) // the sort is stable, so the date order is kept
                .toList();
    }

    /** Returns the first day with a free place. */
    LocalDate findFirstFreeDay(Specialty specialty) {
        LocalDate day = specialty.findNextWorkingDay(today);
        while (countFreePlaces(specialty.name(), day) <= 0 && day.isBefore(today.plusDays(DAYS_AHEAD))) {
            day = day.plusWeeks(1);
        }
        return day;
    }

    int countFreePlaces(String specialty, LocalDate day) {
        return (int) findFreePlaces(specialty, day).count();
    }

    /** Returns the numbers of the free places of a day, excluding places whose time has passed. */
    private IntStream findFreePlaces(String specialty, LocalDate day) {
        if (data.isDayClosed(day)) {
            return IntStream.empty();
        }
        List<Integer> taken = data.findByDay(specialty, day).stream()
                .filter(each -> !each.isWaiting())
                .map(Booking::place)
                .toList();
        return IntStream.range(0, rules.capacity())
                .filter(place -> !taken.contains(place)
                        && day.atTime(Booking.startTime(place)).isAfter(now))
                .limit(Math.max(0, rules.capacity() - taken.size()));
    }

    /**
     * Books the first free place of the day. If the day is full and {@code mayWait} is true, adds the patient to the
     * day's waiting list instead.
     */
    Booking book(Booking request, boolean mayWait) {
        for (Booking each : data.findByPatient(request.cpf(), request.specialty(), today)) {
            boolean waitsAlready = each.isWaiting() && mayWait && each.day().equals(request.day());
            if (each.isRepeatOf(request) || (waitsAlready && access.canAccess(each))) {
                // The client has repeated its request because the first reply was lost.
                return each;
            }
        }
        // The request id must be new. Otherwise the access code of the earlier booking with that id would also give
        // access to this booking.
        Refusal.unless(data.findCode(request.cpf(), request.id()).isEmpty(), "409", "id.taken", request.id());
        Booking made = assignPlace(request, mayWait);
        access.markUnlinkedIfNoPassword(made);
        return made;
    }

    /** Assigns a place or a waiting list position to a new or moved booking, and stores the booking. */
    private Booking assignPlace(Booking request, boolean mayWait) {
        boolean inTime = !request.day().isBefore(today) && !request.day().isAfter(today.plusDays(DAYS_AHEAD));
        Refusal.unless(inTime, "400", "date.range", DAYS_AHEAD);
        Refusal.unless(!data.isDayClosed(request.day()), "400", "date.closed", Specialty.formatDate(request.day()));
        List<Booking> existing = data.findByPatient(request.cpf(), request.specialty(), today);
        OptionalInt place = findFreePlaces(request.specialty(), request.day()).findFirst();
        // A new booking removes the patient's waiting list entries on other days, so the user must have access to those
        // entries.
        boolean isFirst = existing.stream()
                .allMatch(
                        each -> access.canAccess(each) ? each.isWaiting() : access.canBookDespite(each, request.day()));
        boolean reportsFullDay = place.isEmpty() && rules.vacancyFirst() && !mayWait;
        Refusal.unless(isFirst || reportsFullDay, "ERRO-111");
        int waiting = findWaitingPosition(request.withDayAndPlace(request.day(), Integer.MAX_VALUE));
        Refusal.unless(place.isPresent() || (mayWait && waiting < MAX_WAITING), "ERRO-110");
        existing.stream().filter(access::canAccess).forEach(data::remove);
        Booking made =
                request.withDayAndPlace(request.day(), place.orElse(Booking.WAITING + data.findNextHistoryNumber()));
        data.store(made);
        addToHistory(made, made.isWaiting() ? "pôs na lista de espera " : "marcou ");
        return made;
    }

    /** Returns the position of an entry in its waiting list, starting at 1. */
    int findWaitingPosition(Booking waiting) {
        return (int) data.findByDay(waiting.specialty(), waiting.day()).stream()
                .filter(each -> each.isWaiting() && each.place() <= waiting.place())
                .count();
    }

    /**
     * Prepares a booking for a reply: for a waiting list entry, returns a copy whose place is {@code WAITING} plus its
     * position in the list. Other bookings are returned unchanged.
     */
    private Booking withWaitingPosition(Booking booking) {
        return booking.isWaiting()
                ? booking.withDayAndPlace(booking.day(), Booking.WAITING + findWaitingPosition(booking))
                : booking;
    }

    /**
     * Cancels the patient's next booking, or a waiting list entry if there is no booking. Repeating the request with
     * the same id returns the same result and cancels nothing more.
     */
    Booking cancelOncePerRequest(String cpf, String specialty, String id) {
        access.requireCredentials(cpf);
        Optional<Booking> before = data.findCancelled(cpf, id);
        if (before.isPresent()) {
            return before.get();
        }
        Booking cancelled = cancelBooking(cpf, specialty);
        data.storeCancelled(cancelled, id);
        return cancelled;
    }

    /**
     * Cancels a booking and gives its place to the first patient on the waiting list. Other bookings move to earlier
     * times only if {@link BookingRules#shiftTimes} is set.
     */
    private Booking cancelBooking(String cpf, String specialty) {
        Booking cancelled =
                findBookings(cpf, specialty).stream().findFirst().orElseThrow(() -> new Refusal("ERRO-113"));
        data.remove(cancelled);
        addToHistory(cancelled, cancelled.isWaiting() ? "tirou da lista de espera " : "desmarcou ");
        for (Booking each : data.findByDay(cancelled.specialty(), cancelled.day())) {
            OptionalInt place = findFreePlaces(each.specialty(), each.day()).findFirst();
            // The freed place may be unusable because its time has already passed.
            boolean sooner = place.orElse(each.place()) < each.place();
            boolean shifts = rules.shiftTimes() && each.place() > cancelled.place();
            if (sooner && (each.isWaiting() || shifts)) {
                Booking moved = each.withDayAndPlace(each.day(), place.getAsInt());
                data.store(moved);
                String what = each.isWaiting()
                        ? "saiu da lista de espera: "
                        : "seu horário mudou de " + each.formatTime() + " para: ";
                addToHistory(moved, what, true, "sistema");
            }
        }
        return cancelled;
    }

    /** Moves a booking to another day of the same specialist. */
    Booking moveBooking(String cpf, Specialty specialty, String date) {
        access.requireCredentials(cpf);
        LocalDate day = specialty.parseDate(date, today);
        for (Booking each : findBookings(cpf, specialty.name())) {
            if (each.day().equals(day) && !each.isWaiting()) {
                // The booking is already on that day, so the request is a repeat.
                return each;
            }
        }
        Booking before = cancelBooking(cpf, specialty.name());
        access.transferToPatient(before);
        return assignPlace(before.withDayAndPlace(day, 0), false);
    }

    /**
     * Returns the access code (a secret that replaces the password for one booking) of the patient's booking with this
     * specialist. Issues a new code if this user has not presented the current one.
     */
    String getOrIssueCode(String cpf, String specialty) {
        return findBookings(cpf, specialty).stream()
                .findFirst()
                .map(access::getOrIssueCode)
                .orElseThrow(() -> new Refusal("401", "not-logged-in"));
    }

    void setPassword(String cpf, Optional<String> before, String hash) {
        access.setPassword(cpf, before, hash);
        data.addToHistory(
                new ClinicDatabase.Entry(formatNow(), cpf, "definiu a senha", false, access.describeActor(cpf), ""));
    }

    /** Returns the notices for a patient: changes that others made, and reminders of upcoming bookings. */
    List<String> listNotices(String cpf) {
        List<String> notices = new ArrayList<>();
        for (ClinicDatabase.Entry each : data.findNotices(cpf)) {
            if (access.canAccess(cpf, each.id())) {
                notices.add((each.actor().equals(BookingAccess.STAFF) ? "a recepção " : "") + each.what());
            }
        }
        for (Booking each : findBookings(cpf, "")) {
            if (!each.isWaiting() && !each.day().isAfter(today.plusDays(REMINDER_DAYS))) {
                notices.add("lembrete: " + each.formatLabel());
            }
        }
        return notices;
    }

    // --- for the staff

    /** Returns the bookings and the waiting lists of a day, or of all future days if {@code date} is empty. */
    List<List<String>> listBookings(String date) {
        access.requireStaff();
        LocalDate from = date.isEmpty() ? today : DateInputParser.parse(date, today);
        return data.findBetween(from, date.isEmpty() ? today.plusDays(DAYS_AHEAD) : from).stream()
                .map(each -> withWaitingPosition(each).toReplyFields())
                .toList();
    }

    /** Returns the latest changes: when, for which patient, what, and by whom. */
    List<List<String>> listAuditLog() {
        access.requireStaff();
        return data.queryHistory().stream()
                .map(each -> List.of(each.at(), each.cpf(), each.what(), each.actor()))
                .toList();
    }

    /**
     * Closes a day, such as a holiday, for new bookings, or opens it again. Patients who have a booking on a closed day
     * receive a notice.
     *
     * @return the number of bookings whose patients were notified
     */
    int setDayClosed(String date, boolean closed) {
        access.requireStaff();
        LocalDate day = DateInputParser.parse(date, today);
        data.setDayClosed(day, closed);
        List<Booking> affected = closed ? data.findBetween(day, day) : List.of();
        affected.forEach(each -> addToHistory(each, "fecha nesse dia; remarque "));
        return affected.size();
    }

    /** Records this user's action in the history. Actions of the staff are also shown to the patient as notices. */
    private void addToHistory(Booking booking, String what) {
        String actor = access.describeActor(booking.cpf());
        addToHistory(booking, what, actor.equals(BookingAccess.STAFF), actor);
    }

    private void addToHistory(Booking booking, String what, boolean notice, String actor) {
        String text = what + booking.formatLabel();
        data.addToHistory(new ClinicDatabase.Entry(formatNow(), booking.cpf(), text, notice, actor, booking.id()));
    }

    private String formatNow() {
        return TIMESTAMP.format(now);
    }
}
