package dev.regente.examples.mail;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Passwords;
import dev.regente.examples.kit.server.Service;
import dev.regente.examples.kit.server.Session;
import dev.regente.examples.kit.server.Sql;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The mail server. It takes the sender of a mail and the owner of a box from the login of the connection, and sets the date
 * itself. Mails are delivered again until they are confirmed; their numbers identify duplicates.
 *
 * @param clock the clock for the dates of mails
 * @param quotaBytes the maximum size of one box
 * @param explainsFailedLogin whether a failed login says what was wrong, and so which accounts exist; registering a taken name
 *     reveals that in any case
 */
record MailService(ClusterNode cluster, Clock clock, long quotaBytes, Passwords passwords, boolean explainsFailedLogin)
        implements Service {
    private static final int MAX_BODY_BYTES = 2 * 1024 * 1024;
    /** In a request, each line break of a body takes two bytes. */
    private static final int MAX_REQUEST_BYTES = 2 * MAX_BODY_BYTES + Session.USUAL_MAX_BYTES;

    private static final String COMMANDS = "TESTE, VERIFICAR, CADASTRO, LOGIN, ENVIAR, RECEBER, GUARDAR, CONFIRMAR,"
            + " CAIXA, LER, APAGAR, ENVIADOS, BUSCAR, LOGOUT";

    static final int MAX_SUBJECT_LENGTH = 200;
    private static final int MAX_RECIPIENTS = 50;

    @Override
    public void prepareDatabase(Sql db) {
        new Mailboxes(db).createTables();
    }

    @Override
    public Session newSession() {
        return new UserSession();
    }

    /** Returns a full name; throws a {@link Refusal} if it is invalid. */
    static String validateName(String name) {
        long words = Arrays.stream(name.split(" +"))
                .filter(word -> word.matches(".*\\p{L}.*\\p{L}.*"))
                .count();
        Refusal.unless(words >= 2 && name.matches("[\\P{C}\\u200c\\u200d]{1,100}"), "400", "name.invalid");
        return name;
    }

    /** Returns a user name in lower case; throws a {@link Refusal} if it is invalid. */
    static String validateUsername(String text) {
        Refusal.unless(text.matches("[\\p{L}\\p{N}._-]{1,30}"), "400", "user.invalid");
        return text.toLowerCase(Locale.ROOT);
    }

    private <T> T read(Function<Mailboxes, T> work) {
        return cluster.read(db -> work.apply(new Mailboxes(db)));
    }

    private <T> T write(Function<Mailboxes, T> work) {
        return cluster.write(db -> work.apply(new Mailboxes(db)));
    }

    /** A change of one mail of an owner; returns the number of changed mails. */
    private interface Change {
        int apply(Mailboxes boxes, String owner, long number);
    }

    /** The session of one user. */
    private final class UserSession implements Session {
        /** The logged-in user, or null. */
        private Mailboxes.User user;

        @Override
        public Line answer(Line request) {
            return switch (request.verb()) {
                case "TESTE" -> Line.ok("Serviço Disponível");
                case "msgTeste" -> request; // third-party clients send this instead of TESTE
                case "VERIFICAR" -> checkAvailable(validateUsername(request.text(1)));
                case "CADASTRO" -> register(request.text(1), validateUsername(request.text(2)), request.text(3));
                case "LOGIN" -> login(request.text(1).toLowerCase(Locale.ROOT), request.text(2));
                case "ENVIAR" -> send(request);
                case "RECEBER" -> receive();
                case "CONFIRMAR" -> change(request, Mailboxes::confirm);
                case "GUARDAR" -> change(request, Mailboxes::keep);
                case "APAGAR" -> change(request, Mailboxes::delete);
                case "CAIXA" -> listKept(number(request.text(1, "0")), request.text(2, ""));
                case "LER" -> readMail(number(request.text(1)));
                case "ENVIADOS" -> listSent("");
                case "BUSCAR" -> listSent(request.text(1));
                case "LOGOUT" -> logout();
                default -> throw new Refusal("400", "command.unknown", COMMANDS);
            };
        }

        private Line checkAvailable(String name) {
            boolean taken = read(boxes -> boxes.findUser(name)).isPresent();
            return Line.ok(taken ? "em uso" : "livre");
        }

        private Line register(String name, String username, String password) {
            validateName(name);
            Optional<Mailboxes.User> known = read(boxes -> boxes.findUser(username));
            boolean repeated = known.isPresent()
                    && known.get().name().equals(name)
                    && passwords.matches(username, password, known.map(Mailboxes.User::passwordHash));
            if (!repeated) { // a repeated request means that the first reply was lost
                String hash = passwords.hash(password);
                write(boxes -> boxes.register(new Mailboxes.User(username, name, hash)));
                cluster.log().write("CADASTRO " + username);
            }
            return Line.ok("Conta cadastrada");
        }

        private Line login(String username, String password) {
            user = null;
            Optional<Mailboxes.User> known = read(boxes -> boxes.findUser(username));
            boolean correct = passwords.matches(username, password, known.map(Mailboxes.User::passwordHash));
            cluster.log()
                    .write("LOGIN " + username + " "
                            + (correct ? "ok" : cluster.log().text("log.failed")));
            if (correct) {
                user = known.orElseThrow();
                return Line.ok("Seja Bem Vindo", user.name());
            }
            Refusal.unless(explainsFailedLogin, "401", "login.wrong");
            throw new Refusal("401", known.isPresent() ? "password.wrong" : "user.missing");
        }

        private Line send(Line request) {
            Mailboxes.Mail mail = parseMail(request);
            Mailboxes.Stamp stamp = write(boxes -> boxes.send(mail, clock, quotaBytes));
            cluster.log()
                    .write("ENVIAR de " + mail.sender() + " para " + mail.recipients() + " " + mail.bytes() + " bytes");
            return Line.ok("E-mail enviado com sucesso", stamp.date(), stamp.time());
        }

        private Mailboxes.Mail parseMail(Line request) {
            String sender = loggedInUser().username();
            String id = request.text(1);
            List<String> to = recipients(request);
            String subject = request.text(3);
            String body = request.raw(4);
            Refusal.unless(id.matches("[\\w.-]{1,64}"), "400", "mail.id-invalid");
            Refusal.unless(!to.isEmpty() && to.size() <= MAX_RECIPIENTS, "400", "mail.recipients", MAX_RECIPIENTS);
            boolean hasSubject = !subject.isEmpty() && subject.length() <= MAX_SUBJECT_LENGTH;
            Refusal.unless(hasSubject, "400", "mail.subject", MAX_SUBJECT_LENGTH);
            Refusal.unless(!body.isBlank(), "400", "mail.empty");
            boolean fits = body.getBytes(StandardCharsets.UTF_8).length <= MAX_BODY_BYTES;
            Refusal.unless(fits, "400", "mail.long");
            List<Line> files = request.lines(5);
            boolean valid = files.size() == Math.max(0, request.size() - 5)
                    && files.stream().allMatch(UserSession::isAttachment);
            Refusal.unless(valid, "400", "mail.attachment");
            String attachments = files.isEmpty() ? "" : request.from(5).toString();
            Refusal.unless(attachments.length() <= 2 * MAX_BODY_BYTES, "400", "mail.attachments-large");
            return new Mailboxes.Mail(sender, id, to, subject, body, attachments);
        }

        /** Whether an element is a valid attachment: the receiver's client does not check it. */
        private static boolean isAttachment(Line each) {
            try {
                int bytes = Base64.getDecoder().decode(each.raw(1)).length;
                return each.size() == 2 && !each.text(0).isEmpty() && bytes >= 0;
            } catch (Refusal | IllegalArgumentException e) {
                return false;
            }
        }

        private static List<String> recipients(Line request) {
            List<String> all = new ArrayList<>();
            for (String part : request.slice(2, 3).texts(0)) {
                for (String one : part.split("[,; ]+")) {
                    String name = one.toLowerCase(Locale.ROOT);
                    if (!name.isEmpty() && !all.contains(name)) {
                        all.add(name);
                    }
                }
            }
            return all;
        }

        private Line receive() {
            String owner = loggedInUser().username();
            List<Line> page = read(boxes -> boxes.receive(owner));
            long waiting = read(boxes -> boxes.countWaiting(owner));
            cluster.log().writeMessage("log.received", owner, page.size(), waiting);
            List<Object> elements = new ArrayList<>(List.of(String.valueOf(waiting)));
            elements.addAll(page);
            return Line.ok(elements.toArray());
        }

        /** Confirms, keeps or deletes mails of the logged-in user. */
        private Line change(Line request, Change change) {
            String owner = loggedInUser().username();
            List<Long> numbers =
                    request.texts(1).stream().map(UserSession::number).toList();
            int changed = write(boxes -> numbers.stream()
                    .mapToInt(number -> change.apply(boxes, owner, number))
                    .sum());
            cluster.log().write(request.verb() + " " + owner + " " + changed);
            return Line.ok(String.valueOf(changed));
        }

        private static long number(String text) {
            Refusal.unless(text.matches("[0-9]{1,18}"), "400", "mail.number", text);
            return Long.parseLong(text);
        }

        private Line listKept(long after, String words) {
            String owner = loggedInUser().username();
            return Line.ok(read(boxes ->
                            words.isEmpty() ? boxes.listKept(owner, after) : boxes.searchKept(owner, after, words))
                    .toArray());
        }

        private Line readMail(long number) {
            String owner = loggedInUser().username();
            return read(boxes -> boxes.findKept(owner, number))
                    .map(Line::ok)
                    .orElseThrow(() -> new Refusal("404", "mail.missing"));
        }

        private Line listSent(String words) {
            String sender = loggedInUser().username();
            return Line.ok(read(boxes -> boxes.findSent(sender, words)).toArray());
        }

        private Line logout() {
            user = null;
            return Line.ok("Logout");
        }

        private Mailboxes.User loggedInUser() {
            Refusal.unless(user != null, "401", "not-logged-in");
            return user;
        }

        @Override
        public boolean isLoggedIn() {
            return user != null;
        }

        @Override
        public int maxRequestBytes() {
            return isLoggedIn() ? MAX_REQUEST_BYTES : USUAL_MAX_BYTES;
        }
    }
}
