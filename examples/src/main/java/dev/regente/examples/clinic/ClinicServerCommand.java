package dev.regente.examples.clinic;

import dev.regente.examples.kit.demo.CommandRunner;
import dev.regente.examples.kit.demo.ScriptedDemo;
import dev.regente.examples.kit.demo.ServerCommand;
import dev.regente.examples.kit.server.ClusterNode;
import dev.regente.examples.kit.server.Service;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code regente clinic server}: runs the nodes of the clinic example. */
@Command(
        name = "server",
        header = "Runs the clinic's server, or a local cluster.",
        description = "Runs the clinic's server: one node, or with --nodes a cluster on this machine.",
        footer = {
            "",
            "The staff user, equipe, sees all bookings. Set its password in REGENTE_STAFF_PASSWORD.",
            "With --nodes or --demo-data, the default password is equipe1.",
            "Example: regente clinic server --nodes 3"
        })
public final class ClinicServerCommand extends ServerCommand {
    static final int PORT = 9000;
    private static final String SAMPLE_STAFF_PASSWORD = "equipe1";

    @Option(
            names = "--capacity",
            paramLabel = "N",
            defaultValue = "5",
            description = "Appointments per specialist and day (default: ${DEFAULT-VALUE}).")
    private int capacity;

    @Option(
            names = "--vacancy-first",
            description = "On a full day, reply ERRO-110 (day is full) even if ERRO-111 (already booked) also applies.")
    private boolean vacancyFirst;

    @Option(names = "--shift-times", description = "After a cancellation, move later patients to earlier times.")
    private boolean shiftTimes;

    @Option(names = "--open", description = "Let anyone look up (BUSCA) and cancel (CANCEL) bookings without a login.")
    private boolean open;

    @Option(
            names = "--specialty",
            paramLabel = "NAME=DAY",
            description =
                    "A specialty and its weekday, such as PEDIATRA=SEGUNDA-FEIRA; repeatable (default: three sample specialties).")
    private List<String> specialties = new ArrayList<>();

    /** Creates the command. */
    public ClinicServerCommand() {
        super("clinic", PORT);
    }

    /**
     * Runs the command in its own process. When a cluster is started with {@code --nodes}, each node is a child process
     * that starts here.
     */
    public static void main(String[] args) {
        System.exit(CommandRunner.run(new ClinicServerCommand(), args));
    }

    @Override
    protected Service createService(ClusterNode node) {
        if (capacity < 1 || capacity > 20) {
            throw new IllegalArgumentException("--capacity must be between 1 and 20, not " + capacity);
        }
        List<Specialty> all = specialties.isEmpty()
                ? Specialty.DEFAULTS
                : specialties.stream().map(Specialty::parse).toList();
        Optional<String> staffPassword = Optional.ofNullable(System.getenv("REGENTE_STAFF_PASSWORD"))
                .or(() -> usesDemoData() ? Optional.of(SAMPLE_STAFF_PASSWORD) : Optional.empty());
        BookingRules rules = new BookingRules(clock(), all, capacity, vacancyFirst, shiftTimes, open);
        return new ClinicService(node, rules, createPasswordChecker(), staffPassword);
    }

    @Override
    protected void runDemoScript(ScriptedDemo lesson) throws IOException, InterruptedException {
        ClinicDemo.run(lesson);
    }
}
