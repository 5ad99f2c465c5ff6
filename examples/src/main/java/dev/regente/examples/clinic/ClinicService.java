package dev.regente.examples.clinic;

import dev.regente.election.Leadership;
import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.PasswordChecker;
import dev.regente.examples.kit.server.Service;
import dev.regente.examples.kit.server.Session;
import dev.regente.examples.kit.server.Sql;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Answers the requests of the clinic's clients: booking, finding, moving and cancelling appointments. The commands of
 * the protocol are Portuguese words. {@link Agenda} implements the booking rules, and {@link BookingAccess} decides who
 * may see and change a booking.
 *
 * <p>Only the {@linkplain ClusterNode coordinator} writes.
 */
final class ClinicService implements Service {
    /** The commands that a node answers even when there is no coordinator, because they change nothing. */
    private static final Set<String> READ_ONLY = Set.of("LISTA", "LOGIN", "BUSCA", "AGENDA");

    private static final String COMMANDS =
            "LISTA, AGEND, CODIGO, SENHA, LOGIN, BUSCA, CANCEL, REMARCAR, ESPERA, AGENDA,"
                    + " AUDITORIA, FECHAR, REABRIR";

    private final ClusterNode cluster;
    private final BookingRules rules;
    private final PasswordChecker passwords;
    private final Optional<String> staffHash;

    /** Creates the service of a node. If {@code staffPassword} is empty, nobody can log in as staff. */
    ClinicService(ClusterNode cluster, BookingRules rules, PasswordChecker passwords, Optional<String> staffPassword) {
        this.cluster = cluster;
        this.rules = rules;
        this.passwords = passwords;
        this.staffHash = staffPassword.map(passwords::hash);
    }

    @Override
    public void prepareDatabase(Sql db) {
        new ClinicDatabase(db).createTables();
    }

    @Override
    public Session newSession() {
        return new ClientSession();
    }

    /**
     * Returns a warning for the client that says how old this node's data may be. Returns empty if there is a
     * coordinator, because no warning is needed then.
     */
    private Optional<String> describeDataAge() {
        Leadership known = cluster.leadership();
        if (known.leader().isPresent()) {
            return Optional.empty();
        }
        long seconds =
                Math.max(0, Duration.between(known.since(), Instant.now()).toSeconds());
        String age = known.since().equals(Instant.EPOCH)
                ? "dados de idade desconhecida" // this node has not seen any coordinator since it started
                : "dados de " + seconds + " s atrás";
        return Optional.of("somente leitura, sem coordenador: " + age);
    }

    /** The session of a patient, or of the staff. */
    private final class ClientSession implements Session {
        private Credentials credentials = Credentials.NONE;
        /** The warning about outdated data that is appended to the current reply; empty if no warning is needed. */
        private Optional<String> dataAge = Optional.empty();

        @Override
        public boolean answersWhenInactive(Line request) {
            return READ_ONLY.contains(request.verb()) && describeDataAge().isPresent();
        }

        @Override
        public Line answer(Line request) {
            dataAge = READ_ONLY.contains(request.verb()) ? describeDataAge() : Optional.empty();
            Line reply = dispatch(request);
            return dataAge.map(reply::with).orElse(reply);
        }

        private <T> T readAgenda(Function<Agenda, T> work) {
            return dataAge.isEmpty()
                    ? cluster.read(db -> work.apply(new Agenda(db, rules, credentials)))
                    : cluster.readMaybeOutdated(db -> {
                        Refusal.unless(new ClinicDatabase(db).hasTables(), "503", "no-coordinator-yet");
                        return work.apply(new Agenda(db, rules, credentials));
                    });
        }

        private <T> T writeAgenda(Function<Agenda, T> work) {
            return cluster.write(db -> work.apply(new Agenda(db, rules, credentials)));
        }

        private Line dispatch(Line request) {
            return switch (request.verb()) {
                case "LISTA" -> listSpecialties();
                case "AGEND" -> bookAppointment(request, false);
                case "ESPERA" -> bookAppointment(request, true);
                case "CODIGO" ->
                    issueCode(
                            parseCpf(request), findSpecialty(request.getText(2)).name());
                case "SENHA" -> setPassword(parseCpf(request), request.getRawText(2));
                case "LOGIN" -> login(request);
                case "BUSCA" -> findBookings(parseCpf(request), parseSpecialtyName(request));
                case "CANCEL" -> cancelBooking(request);
                case "REMARCAR" -> moveBooking(request);
                case "AGENDA" ->
                    Line.ok(readAgenda(agenda -> agenda.listBookings(request.getText(1, "")))
                            .toArray());
                case "AUDITORIA" -> Line.ok(readAgenda(Agenda::listAuditLog).toArray());
                case "FECHAR" -> setDayClosed(request.getText(1), true);
                case "REABRIR" -> setDayClosed(request.getText(1), false);
                default -> throw new Refusal("400", "command.unknown", COMMANDS);
            };
        }

        private Line listSpecialties() {
            List<Line> all = readAgenda(agenda -> rules.specialties().stream()
                    .map(each -> describeNextFreeDay(each, agenda))
                    .toList());
            return Line.ok(all.toArray());
        }

        private static Line describeNextFreeDay(Specialty specialty, Agenda agenda) {
            LocalDate day = agenda.findFirstFreeDay(specialty);
            int free = agenda.countFreePlaces(specialty.name(), day);
            return Line.of(specialty.name(), specialty.dayName(), Specialty.formatDate(day), free);
        }

        /**
         * Parses a booking request of the form {@code [command, cpf, name, specialty, date, weekday, request id]}. The
         * request id is optional.
         *
         * @param mayWait whether the patient asks to join the waiting list if the day is full; the weekday is then
         *     optional too
         */
        private Booking parseBooking(Line request, boolean mayWait) {
            String name = Booking.validateName(request.getText(2));
            Specialty specialty = findSpecialty(request.getText(3));
            String weekday = mayWait ? request.getText(5, specialty.dayName()) : request.getText(5);
            boolean worksThatDay = Specialty.parseWeekday(weekday).equals(Optional.of(specialty.day()));
            Refusal.unless(worksThatDay, "400", "weekday", specialty.name(), specialty.dayName(), weekday);
            LocalDate day = specialty.parseDate(request.getText(4), LocalDate.now(rules.clock()));
            return new Booking(parseCpf(request), name, specialty.name(), day, 0, parseRequestId(request, 6));
        }

        private Line bookAppointment(Line request, boolean mayWait) {
            Booking booking = parseBooking(request, mayWait);
            Booking booked = writeAgenda(agenda -> {
                Booking made = agenda.book(booking, mayWait);
                agenda.data
                        .findCode(made.cpf(), booking.id())
                        .ifPresent(code -> credentials = credentials.withCode(made.cpf(), code));
                return made;
            });
            log(request.verb(), booking.cpf(), booked.isWaiting() ? "espera" : "ok");
            if (booked.isWaiting()) {
                int place = readAgenda(agenda -> agenda.findWaitingPosition(booked));
                return Line.ok("lista de espera", String.valueOf(place));
            }
            return createReply("OK-300", List.of(booked));
        }

        private Line issueCode(String cpf, String specialty) {
            String code = writeAgenda(agenda -> agenda.getOrIssueCode(cpf, specialty));
            log("CODIGO", cpf, "ok");
            return Line.ok(code);
        }

        private Line findBookings(String cpf, String specialty) {
            List<Booking> found = readAgenda(agenda -> agenda.findBookings(cpf, specialty));
            log("BUSCA", cpf, dataAge.orElse("ok"));
            return createReply(found.isEmpty() ? "ERRO-112" : "OK-302", found);
        }

        private Line cancelBooking(Line request) {
            String cpf = parseCpf(request);
            String specialty = parseSpecialtyName(request);
            String id = parseRequestId(request, 3);
            Booking cancelled = writeAgenda(agenda -> agenda.cancelOncePerRequest(cpf, specialty, id));
            log("CANCEL", cpf, "ok");
            return createReply("OK-301", List.of(cancelled));
        }

        private Line moveBooking(Line request) {
            String cpf = parseCpf(request);
            Specialty specialty = findSpecialty(request.getText(2));
            Booking moved = writeAgenda(agenda -> agenda.moveBooking(cpf, specialty, request.getText(3)));
            log("REMARCAR", cpf, "ok");
            return createReply("OK-300", List.of(moved));
        }

        /** Creates a reply that consists of the reply code, followed by the seven fields of each booking. */
        private static Line createReply(String code, List<Booking> bookings) {
            List<Object> words = new ArrayList<>(List.of(code));
            bookings.forEach(booking -> words.addAll(booking.toReplyFields()));
            return Line.of(words.toArray());
        }

        private Line setDayClosed(String date, boolean closed) {
            int affected = writeAgenda(agenda -> agenda.setDayClosed(date, closed));
            cluster.log().write((closed ? "FECHAR " : "REABRIR ") + date);
            return Line.ok(String.valueOf(affected));
        }

        /**
         * Gives a patient a password, which then grants access to the bookings whose access codes the client has
         * presented on this connection. Normally {@code password} becomes the new password. However, if the patient
         * already has a password and the client is not logged in with it or as staff, then {@code password} must be
         * that existing password, and it stays unchanged.
         */
        private Line setPassword(String cpf, String password) {
            Optional<String> known = readAgenda(agenda -> agenda.data.findPasswordHash(cpf));
            boolean verifiesExisting =
                    known.isPresent() && !credentials.staff() && !known.get().equals(credentials.findPasswordHash(cpf));
            if (verifiesExisting) {
                Refusal.unless(passwords.verify(cpf, password, known), "401", "password.exists");
                credentials = credentials.withPassword(cpf, known.get());
            }
            String hash = verifiesExisting ? known.get() : passwords.hash(password);
            writeAgenda(agenda -> {
                agenda.setPassword(cpf, known, hash);
                return hash;
            });
            if (credentials.staff()) {
                passwords.unlock(cpf);
            } else {
                credentials = credentials.withPassword(cpf, hash);
            }
            log("SENHA", cpf, "ok");
            return Line.ok("Senha guardada");
        }

        private Line login(Line request) {
            credentials = Credentials.NONE;
            boolean staff = request.getText(1).equals(BookingAccess.STAFF);
            String name = staff ? BookingAccess.STAFF : parseCpf(request);
            String code = request.getText(2).toUpperCase(Locale.ROOT);
            if (!staff && readAgenda(agenda -> agenda.data.findCodes(name).contains(code))) {
                passwords.acceptOtherCredential(name);
                credentials = Credentials.NONE.withCode(name, code);
                log("LOGIN", name, cluster.log().format("log.code"));
            } else {
                Optional<String> hash = staff ? staffHash : readAgenda(agenda -> agenda.data.findPasswordHash(name));
                boolean correct = passwords.verify(name, request.getRawText(2), hash);
                log("LOGIN", name, correct ? "ok" : cluster.log().format("log.failed"));
                Refusal.unless(correct, "401", "login.wrong");
                credentials = staff ? Credentials.STAFF : Credentials.NONE.withPassword(name, hash.get());
            }
            return Line.ok(
                    staff
                            ? new Object[0]
                            : readAgenda(agenda -> agenda.listNotices(name)).toArray());
        }

        private void log(String operation, String cpf, String result) {
            cluster.log().write(operation, cpf, cluster.log().translate(result));
        }

        private static String parseCpf(Line request) {
            return Booking.validateCpf(request.getText(1));
        }

        /**
         * Returns the id by which the server recognizes a request that the client has sent again. A request without an
         * id gets a random id, so it is never treated as a repetition.
         */
        private static String parseRequestId(Line request, int index) {
            String id = request.getText(index, "");
            Refusal.unless(id.matches("[\\w.-]{0,64}"), "400", "id.invalid");
            return id.isEmpty() ? UUID.randomUUID().toString() : id;
        }

        /** Returns the requested specialty, or an empty string if the request applies to all specialties. */
        private String parseSpecialtyName(Line request) {
            return request.getText(2, "").isEmpty()
                    ? ""
                    : findSpecialty(request.getText(2)).name();
        }

        private Specialty findSpecialty(String name) {
            return rules.specialties().stream()
                    .filter(each -> each.hasName(name))
                    .findFirst()
                    .orElseThrow(() -> new Refusal("400", "specialty.missing", name, formatSpecialtyNames()));
        }

        private String formatSpecialtyNames() {
            return rules.specialties().stream().map(Specialty::name).collect(Collectors.joining(", "));
        }

        @Override
        public boolean isLoggedIn() {
            return !credentials.equals(Credentials.NONE);
        }
    }
}
