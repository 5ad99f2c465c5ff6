package dev.regente.sales.domain;

import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Encodes commands for the replicated log, and decodes them. Each command is encoded as a {@link Value} record that
 * includes a format version. The code calls a format version a "layout".
 */
public final class CommandCodec {
    /** The first layout, which release 0.1 writes. Later releases must always be able to read old layouts. */
    public static final long VERSION = 1;

    /** The second layout, which adds {@link Sale.Details} (such as returns of goods) and imports that can be voided. */
    public static final long RETURNS = 2;

    /** The third layout, which adds the command that closes an account. */
    public static final long CLOSED_ACCOUNTS = 3;

    /** The newest layout that this program reads. */
    public static final long NEWEST = CLOSED_ACCOUNTS;

    private static final Value.Bytes NO_SESSION = Value.of(new byte[0]);

    private CommandCodec() {}

    public static Value.Bytes encode(Command command) {
        return Value.of(ValueCodec.encode(toRecord(command).with("v", requiredLayout(command))));
    }

    /** Returns the oldest layout in which this command can be encoded. */
    static long requiredLayout(Command command) {
        if (command instanceof Command.CloseAccount) {
            return CLOSED_ACCOUNTS;
        }
        boolean returns = command instanceof Command.VoidImport
                || command instanceof Command.RestoreImport
                || (command instanceof Command.RecordSale one && one.sale().hasDetails())
                || (command instanceof Command.RecordBatch batch
                        && (batch.source().isPresent() || batch.sales().stream().anyMatch(Sale::hasDetails)));
        return returns ? RETURNS : VERSION;
    }

    /**
     * Decodes a command.
     *
     * @throws IllegalArgumentException if the bytes contain no command that this program knows
     */
    public static Command decode(Value.Bytes bytes) {
        try {
            if (!(ValueCodec.decode(bytes) instanceof Value.Rec rec)) {
                throw new IllegalArgumentException(
                        "expected the log entry to be an encoded record, but it is another kind of value");
            }
            if (rec.num("v") < VERSION || rec.num("v") > NEWEST) {
                throw new IllegalArgumentException("the entry has format version " + rec.num("v")
                        + ", but this release reads only versions 1 to " + NEWEST);
            }
            return fromRecord(rec);
        } catch (ClassCastException | java.time.DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException("a field of the log entry has the wrong type: " + e.getMessage(), e);
        }
    }

    private static Value.Rec toRecord(Command command) {
        if (command instanceof Command.RegisterUser c) {
            return Value.rec("register-user")
                    .with("user", encodeUser(c.user()))
                    .with("by", c.by().map(Cpf::digits).orElse(""))
                    .with("at", c.atMillis());
        } else if (command instanceof Command.FirstManager c) {
            return Value.rec("first-manager").with("user", encodeUser(c.user())).with("at", c.atMillis());
        } else if (command instanceof Command.OpenSession c) {
            return Value.rec("open-session")
                    .with("token", c.session().tokenHash())
                    .with("cpf", c.session().cpf().digits())
                    .with("expires", c.session().expiresMillis())
                    .with("at", c.atMillis());
        } else if (command instanceof Command.CloseSession c) {
            return Value.rec("close-session").with("token", c.tokenHash());
        } else if (command instanceof Command.RecordSale c) {
            return Value.rec("record-sale")
                    .with("sale", encodeSale(c.sale()))
                    .with("today", c.today().toString())
                    .with("at", c.atMillis());
        } else if (command instanceof Command.RecordBatch c) {
            return BatchCodec.toRecord(c);
        } else if (command instanceof Command.NoteFailedLogin c) {
            return Value.rec("note-failed-login").with("cpf", c.cpf().digits()).with("at", c.atMillis());
        } else if (command instanceof Command.ChangePassword c) {
            return Value.rec("change-password")
                    .with("cpf", c.cpf().digits())
                    .with("hash", c.passwordHash())
                    .with("by", c.by().digits())
                    .with("keep", c.keep().orElse(NO_SESSION))
                    .with("at", c.atMillis());
        } else if (command instanceof Command.CloseAccount c) {
            return Value.rec("close-account")
                    .with("cpf", c.cpf().digits())
                    .with("by", c.by().map(Cpf::digits).orElse(""))
                    .with("at", c.atMillis());
        } else if (command instanceof Command.VoidSale c) {
            return addVoiding(Value.rec("void-sale").with("sale", c.sale()), c.by());
        } else if (command instanceof Command.VoidImport c) {
            return addVoiding(Value.rec("void-import").with("import", c.source()), c.by());
        } else if (command instanceof Command.RestoreImport c) {
            return addVoiding(Value.rec("restore-import").with("import", c.source()), c.by());
        } else if (command instanceof Command.AddChain c) {
            return Value.rec("add-chain")
                    .with("chain", encodeChain(c.chain()))
                    .with("by", c.by().digits())
                    .with("at", c.atMillis());
        } else if (command instanceof Command.AddStore c) {
            return Value.rec("add-store")
                    .with("store", encodeStore(c.store()))
                    .with("by", c.by().digits())
                    .with("at", c.atMillis());
        } else {
            Command.Seed c = (Command.Seed) command;
            return Value.rec("seed")
                    .with("users", Value.seq(c.users(), CommandCodec::encodeUser))
                    .with("chains", Value.seq(c.chains(), CommandCodec::encodeChain))
                    .with("stores", Value.seq(c.stores(), CommandCodec::encodeStore))
                    .with("sales", Value.seq(c.sales(), CommandCodec::encodeSale));
        }
    }

    private static Value.Rec addVoiding(Value.Rec rec, Sale.Voiding by) {
        return rec.with("by", by.by().digits()).with("reason", by.reason()).with("at", by.atMillis());
    }

    private static Sale.Voiding decodeVoiding(Value.Rec rec) {
        return new Sale.Voiding(new Cpf(rec.text("by")), rec.text("reason"), rec.num("at"));
    }

    private static Command fromRecord(Value.Rec rec) {
        return switch (rec.name()) {
            case "register-user" ->
                new Command.RegisterUser(decodeUser(rec.rec("user")), decodeOptionalCpf(rec.text("by")), rec.num("at"));
            case "first-manager" -> new Command.FirstManager(decodeUser(rec.rec("user")), rec.num("at"));
            case "open-session" ->
                new Command.OpenSession(
                        new Session((Value.Bytes) rec.get("token"), new Cpf(rec.text("cpf")), rec.num("expires")),
                        rec.num("at"));
            case "close-session" -> new Command.CloseSession((Value.Bytes) rec.get("token"));
            case "record-sale" ->
                new Command.RecordSale(decodeSale(rec.rec("sale")), LocalDate.parse(rec.text("today")), rec.num("at"));
            case BatchCodec.NAME -> BatchCodec.fromRecord(rec);
            case "note-failed-login" -> new Command.NoteFailedLogin(new Cpf(rec.text("cpf")), rec.num("at"));
            case "change-password" ->
                new Command.ChangePassword(
                        new Cpf(rec.text("cpf")),
                        rec.text("hash"),
                        new Cpf(rec.text("by")),
                        Optional.of((Value.Bytes) rec.get("keep")).filter(keep -> keep.length() > 0),
                        rec.num("at"));
            case "close-account" ->
                new Command.CloseAccount(new Cpf(rec.text("cpf")), decodeOptionalCpf(rec.text("by")), rec.num("at"));
            case "void-sale" -> new Command.VoidSale(rec.text("sale"), decodeVoiding(rec));
            case "void-import" -> new Command.VoidImport(rec.text("import"), decodeVoiding(rec));
            case "restore-import" -> new Command.RestoreImport(rec.text("import"), decodeVoiding(rec));
            case "add-chain" ->
                new Command.AddChain(decodeChain(rec.rec("chain")), new Cpf(rec.text("by")), rec.num("at"));
            case "add-store" ->
                new Command.AddStore(decodeStore(rec.rec("store")), new Cpf(rec.text("by")), rec.num("at"));
            case "seed" ->
                new Command.Seed(
                        decodeList(rec.seq("users"), CommandCodec::decodeUser),
                        decodeList(rec.seq("chains"), CommandCodec::decodeChain),
                        decodeList(rec.seq("stores"), CommandCodec::decodeStore),
                        decodeList(rec.seq("sales"), CommandCodec::decodeSale));
            default -> throw new IllegalArgumentException("unknown command " + rec.name());
        };
    }

    private static <T> List<T> decodeList(List<Value> values, Function<Value.Rec, T> each) {
        return values.stream().map(Value.Rec.class::cast).map(each).toList();
    }

    private static Value.Rec encodeUser(User user) {
        return Value.rec("user")
                .with("cpf", user.cpf().digits())
                .with("name", user.name())
                .with("born", user.birthYear())
                .with("role", user.role().code())
                .with("hash", user.passwordHash());
    }

    private static User decodeUser(Value.Rec rec) {
        return new User(
                new Cpf(rec.text("cpf")),
                rec.text("name"),
                Math.toIntExact(rec.num("born")),
                Role.parse(rec.text("role")),
                rec.text("hash"));
    }

    private static Value.Rec encodeChain(Chain chain) {
        return Value.rec("chain").with("id", chain.id()).with("name", chain.name());
    }

    private static Chain decodeChain(Value.Rec rec) {
        return new Chain(rec.text("id"), rec.text("name"));
    }

    private static Value.Rec encodeStore(Store store) {
        return Value.rec("store")
                .with("id", store.id())
                .with("name", store.name())
                .with("cnpj", store.cnpj())
                .with("chain", store.chain());
    }

    private static Store decodeStore(Value.Rec rec) {
        return new Store(rec.text("id"), rec.text("name"), rec.text("cnpj"), rec.text("chain"));
    }

    /**
     * Encodes a sale. Whether the sale is voided is not encoded, because a command only ever contains new sales, and
     * voiding is a separate command.
     */
    private static Value.Rec encodeSale(Sale sale) {
        Value.Rec rec = Value.rec("sale")
                .with("id", sale.id())
                .with("seller", sale.seller().digits())
                .with("store", sale.store())
                .with("cents", sale.amount().value())
                .with("date", sale.date().toString())
                .with("given", sale.dateGiven());
        if (!sale.product().isEmpty() || !sale.note().isEmpty()) {
            rec = rec.with("product", sale.product()).with("note", sale.note());
        }
        return sale.hasDetails() ? rec.with("more", encodeDetails(sale.details())) : rec;
    }

    /**
     * Encodes the optional details of a sale as a sequence of values without field names. Single sales and batches both
     * use this encoding.
     */
    static Value.Seq encodeDetails(Sale.Details details) {
        return new Value.Seq(List.of(
                Value.of(details.returned() ? 1 : 0),
                Value.of(details.original()),
                Value.of(details.payment()),
                Value.of(details.customer())));
    }

    static Sale.Details decodeDetails(Value value) {
        List<Value> fields = ((Value.Seq) value).items();
        return new Sale.Details(
                ((Value.Num) fields.get(0)).value() != 0,
                ((Value.Text) fields.get(1)).value(),
                ((Value.Text) fields.get(2)).value(),
                ((Value.Text) fields.get(3)).value());
    }

    private static Sale decodeSale(Value.Rec rec) {
        return new Sale(
                rec.text("id"),
                new Cpf(rec.text("seller")),
                rec.text("store"),
                new Cents(rec.num("cents")),
                LocalDate.parse(rec.text("date")),
                rec.flag("given"),
                rec.has("product") ? rec.text("product") : "",
                rec.has("note") ? rec.text("note") : "",
                Optional.empty(),
                rec.has("more") ? decodeDetails(rec.get("more")) : Sale.Details.NOTHING);
    }

    private static Optional<Cpf> decodeOptionalCpf(String digits) {
        return digits.isEmpty() ? Optional.empty() : Optional.of(new Cpf(digits));
    }
}
