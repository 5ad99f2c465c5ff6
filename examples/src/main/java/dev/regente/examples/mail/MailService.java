package dev.regente.examples.mail;

import dev.regente.examples.kit.Line;
import dev.regente.examples.kit.Refusal;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.PasswordChecker;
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
 * Answers the requests of mail clients. The commands of the protocol are Portuguese words. The server does not trust a
 * client to name the sender of a mail or the owner of a mailbox: both are always the user who is logged in on the
 * connection. The server also sets the date of each mail.
 *
 * <p>A mail is delivered again and again until its recipient confirms it. Each mail has a sequence number, by which
 * clients recognize duplicates.
 *
 * @param clock the clock for the dates of mails
 * @param quotaBytes the maximum size of one mailbox
 */
record MailService(ClusterNode cluster, Clock clock, long quotaBytes, PasswordChecker passwords) implements Service {
    private static final int MAX_BODY_BYTES = 2 * 1024 * 1024;
    /**
     * The size limit of a request. It allows twice the maximum body size, because JSON escapes each line break as two
     * bytes.
     */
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

    /** Returns the given full name if it is valid, and throws a {@link Refusal} otherwise. */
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

    private <T> T readMailboxes(Function<Mailboxes, T> work) {
        return cluster.read(db -> work.apply(new Mailboxes(db)));
    }

    private <T> T write(Function<Mailboxes, T> work) {
        return cluster.write(db -> work.apply(new Mailboxes(db)));
    }

    /** An operation on one mail in a user's mailbox. It returns the number of mails that it changed. */
    private interface MailChange {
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
                // Third-party clients send msgTeste instead of TESTE.
                case "msgTeste" -> request;
                case "VERIFICAR" -> checkUsernameAvailable(validateUsername(request.getText(1)));
                case "CADASTRO" ->
                    registerAccount(request.getText(1), validateUsername(request.getText(2)), request.getText(3));
                case "LOGIN" -> login(request.getText(1).toLowerCase(Locale.ROOT), request.getText(2));
                case "ENVIAR" -> sendMail(request);
                case "RECEBER" -> listWaitingMails();
                case "CONFIRMAR" -> applyChange(request, Mailboxes::confirm);
                case "GUARDAR" -> applyChange(request, Mailboxes::keep);
                case "APAGAR" -> applyChange(request, Mailboxes::deleteKeptMail);
                case "CAIXA" -> listKeptMails(parseMailNumber(request.getText(1, "0")), request.getText(2, ""));
                case "LER" -> readMail(parseMailNumber(request.getText(1)));
                case "ENVIADOS" -> listSentMails("");
                case "BUSCAR" -> listSentMails(request.getText(1));
                case "LOGOUT" -> logout();
                default -> throw new Refusal("400", "command.unknown", COMMANDS);
            };
        }

        private Line checkUsernameAvailable(String name) {
            boolean taken = readMailboxes(boxes -> boxes.findUser(name)).isPresent();
            return Line.ok(taken ? "em uso" : "livre");
        }

        private Line registerAccount(String name, String username, String password) {
            validateName(name);
            Optional<Mailboxes.User> known = readMailboxes(boxes -> boxes.findUser(username));
            boolean repeated = known.isPresent()
                    && known.get().name().equals(name)
                    && passwords.verify(username, password, known.map(Mailboxes.User::passwordHash));
            if (!repeated) {
                // A client repeats its request if the reply was lost. Such a repetition gets the same reply, but the
                // account is created only once.
                String hash = passwords.hash(password);
                write(boxes -> boxes.createAccount(new Mailboxes.User(username, name, hash)));
                cluster.log().write("CADASTRO " + username);
            }
            return Line.ok("Conta cadastrada");
        }

        private Line login(String username, String password) {
            user = null;
            Optional<Mailboxes.User> known = readMailboxes(boxes -> boxes.findUser(username));
            boolean correct = passwords.verify(username, password, known.map(Mailboxes.User::passwordHash));
            cluster.log()
                    .write("LOGIN " + username + " "
                            + (correct ? "ok" : cluster.log().format("log.failed")));
            if (correct) {
                user = known.orElseThrow();
                return Line.ok("Seja Bem Vindo", user.name());
            }
            throw new Refusal("401", known.isPresent() ? "password.wrong" : "user.missing");
        }

        private Line sendMail(Line request) {
            Mailboxes.Mail mail = parseMail(request);
            Mailboxes.Timestamp stamp = write(boxes -> boxes.send(mail, clock, quotaBytes));
            cluster.log()
                    .write("ENVIAR de " + mail.sender() + " para " + mail.recipients() + " " + mail.countBytes()
                            + " bytes");
            return Line.ok("E-mail enviado com sucesso", stamp.date(), stamp.time());
        }

        private Mailboxes.Mail parseMail(Line request) {
            String sender = requireLogin().username();
            String id = request.getText(1);
            List<String> to = parseRecipients(request);
            String subject = request.getText(3);
            String body = request.getRawText(4);
            Refusal.unless(id.matches("[\\w.-]{1,64}"), "400", "mail.id-invalid");
            Refusal.unless(!to.isEmpty() && to.size() <= MAX_RECIPIENTS, "400", "mail.recipients", MAX_RECIPIENTS);
            boolean hasSubject = !subject.isEmpty() && subject.length() <= MAX_SUBJECT_LENGTH;
            Refusal.unless(hasSubject, "400", "mail.subject", MAX_SUBJECT_LENGTH);
            Refusal.unless(!body.isBlank(), "400", "mail.empty");
            boolean fits = body.getBytes(StandardCharsets.UTF_8).length <= MAX_BODY_BYTES;
            Refusal.unless(fits, "400", "mail.long");
            List<Line> files = request.getNestedLinesFrom(5);
            boolean valid = files.size() == Math.max(0, request.size() - 5)
                    && files.stream().allMatch(UserSession::isAttachment);
            Refusal.unless(valid, "400", "mail.attachment");
            String attachments = files.isEmpty() ? "" : request.sliceFrom(5).toString();
            Refusal.unless(attachments.length() <= 2 * MAX_BODY_BYTES, "400", "mail.attachments-large");
            return new Mailboxes.Mail(sender, id, to, subject, body, attachments);
        }

        /**
         * Returns whether an element is a valid attachment: a file name followed by the content in Base64. The server
         * must check this, because the recipient's client does not.
         */
        private static boolean isAttachment(Line each) {
            try {
                int bytes = Base64.getDecoder().decode(each.getRawText(1)).length;
                return each.size() == 2 && !each.getText(0).isEmpty() && bytes >= 0;
            } catch (Refusal | IllegalArgumentException e) {
                return false;
            }
        }

        private static List<String> parseRecipients(Line request) {
            List<String> all = new ArrayList<>();
            for (String part : request.slice(2, 3).getTextsFrom(0)) {
                for (String one : part.split("[,; ]+")) {
                    String name = one.toLowerCase(Locale.ROOT);
                    if (!name.isEmpty() && !all.contains(name)) {
                        all.add(name);
                    }
                }
            }
            return all;
        }

        private Line listWaitingMails() {
            String owner = requireLogin().username();
            List<Line> page = readMailboxes(boxes -> boxes.receive(owner));
            long waiting = readMailboxes(boxes -> boxes.countWaitingMails(owner));
            cluster.log().writeMessage("log.received", owner, page.size(), waiting);
            List<Object> elements = new ArrayList<>(List.of(String.valueOf(waiting)));
            elements.addAll(page);
            return Line.ok(elements.toArray());
        }

        /**
         * Applies a change, such as confirming, keeping or deleting, to each of the logged-in user's mails whose number
         * is in the request. The reply holds the number of changed mails.
         */
        private Line applyChange(Line request, MailChange change) {
            String owner = requireLogin().username();
            List<Long> numbers = request.getTextsFrom(1).stream()
                    .map(UserSession::parseMailNumber)
                    .toList();
            int changed = write(boxes -> numbers.stream()
                    .mapToInt(number -> change.apply(boxes, owner, number))
                    .sum());
            cluster.log().write(request.verb() + " " + owner + " " + changed);
            return Line.ok(String.valueOf(changed));
        }

        private static long parseMailNumber(String text) {
            Refusal.unless(text.matches("[0-9]{1,18}"), "400", "mail.number", text);
            return Long.parseLong(text);
        }

        private Line listKeptMails(long after, String words) {
            String owner = requireLogin().username();
            return Line.ok(readMailboxes(boxes -> words.isEmpty()
                            ? boxes.listKeptMails(owner, after)
                            : boxes.searchKeptMails(owner, after, words))
                    .toArray());
        }

        private Line readMail(long number) {
            String owner = requireLogin().username();
            return readMailboxes(boxes -> boxes.findKeptMail(owner, number))
                    .map(Line::ok)
                    .orElseThrow(() -> new Refusal("404", "mail.missing"));
        }

        private Line listSentMails(String words) {
            String sender = requireLogin().username();
            return Line.ok(
                    readMailboxes(boxes -> boxes.searchSentMails(sender, words)).toArray());
        }

        private Line logout() {
            user = null;
            return Line.ok("Logout");
        }

        private Mailboxes.User requireLogin() {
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
