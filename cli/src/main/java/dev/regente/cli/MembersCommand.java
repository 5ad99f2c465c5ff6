package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.JdbcRegister;
import dev.regente.election.Members;
import dev.regente.election.Role;
import dev.regente.election.lease.LeaseStore;
import dev.regente.election.picocli.DurationConverter;
import dev.regente.election.picocli.SecurityOptions;
import dev.regente.election.platform.InstanceNames;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Lists or changes the members of a running cluster, or transfers its leadership. It implements {@code regente node members}, {@code transfer}, {@code add}, {@code
 * remove} and {@code move}, and the same actions of {@code regente server}.
 */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Shows or changes the members of a running cluster, or transfers its leadership, from any machine that has its key.",
        footer = {
            "",
            "Examples:",
            "  ${COMMAND-FULL-NAME} members --peers 1=10.0.0.1:7101,2=10.0.0.2:7101,3=10.0.0.3:7101 --key cluster.key",
            "  ${COMMAND-FULL-NAME} transfer 2 --peers ...             also by name, or without one to the best follower",
            "  regente node members --database URL --cluster orders    or --kubernetes; also transfer",
            "  ${COMMAND-FULL-NAME} add 4=10.0.0.4:7101 --peers ...    first start node 4; with --join it adds itself",
            "  ${COMMAND-FULL-NAME} remove 2 --peers ...               a leader transfers leadership first",
            "  ${COMMAND-FULL-NAME} move 3=10.0.0.9:7101 --peers ...   node 3 keeps its disk, but has a new address",
            "You can interrupt a change and repeat the command.",
            "Exit codes: 0 done, 1 refused, not done or no node answered, 2 wrong command line, or a transfer in a cluster without connections."
        })
public final class MembersCommand implements Callable<Integer> {
    static final List<String> ACTIONS = List.of("members", "add", "remove", "move", "transfer");

    private static final String SERVER = "server";

    private String action;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NODE",
            description =
                    "For add and move, the node's number and address, such as 4=HOST:PORT; add also takes"
                            + " 4=HOST:PORT/observer or /witness. For remove, only its number, such as 4. For transfer, its number or name.")
    private String node;

    @Option(
            names = "--peers",
            paramLabel = "1=HOST:PORT,...",
            description = "The nodes to contact. One reachable node is enough, because it knows the others.")
    private String peers;

    @Mixin
    private StoreOptions store;

    @Option(names = "--cluster", description = "The name of the cluster, if the nodes were started with --cluster.")
    private String cluster;

    @Option(
            names = "--id",
            description = "If you authenticate with a certificate: the node number for which it was issued.")
    private Integer id;

    @Option(
            names = "--force",
            description = {
                "With remove: proceed even if no majority of the voters would be reachable afterwards; the cluster"
                        + " then has no leader until one is.",
                "With add: do the same, and also accept a node that reuses the number of a node whose disk was lost."
            })
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "On a slow link or machine: the --timeout of the nodes. A connection may take four times as long.")
    private Duration timeout;

    @Mixin
    private SecurityOptions security;

    @Spec
    private CommandSpec spec;

    private final PrintStream out = System.out;
    private final String program;

    /**
     * Creates the command.
     *
     * @param program the command that runs the nodes: {@code node} or {@code server}
     */
    MembersCommand(String program) {
        this.program = program;
        this.cluster = program.equals(SERVER) ? "sales" : "regente";
    }

    /**
     * Stores the ACTION argument. The action is validated here, during parsing, so that a misspelled action is reported
     * before a missing option.
     */
    @Parameters(index = "0", paramLabel = "ACTION", description = "members, transfer, add, remove or move.")
    void setAction(String word) {
        if (!ACTIONS.contains(word)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "'" + word + "' is not an action: use " + String.join(", ", ACTIONS)
                            + ", or replace for a lost disk, or force-alone for a lost majority");
        }
        action = word;
    }

    @Override
    public Integer call() {
        boolean lists = action.equals("members");
        boolean transfers = action.equals("transfer");
        if (!transfers && lists != (node == null)) {
            throw new IllegalArgumentException(
                    lists
                            ? "the action 'members' takes no NODE argument"
                            : "the action '" + action + "' needs a NODE argument, such as " + exampleNodeArgument());
        }
        if (force && (lists || transfers || action.equals("move"))) {
            throw new IllegalArgumentException("--force can be used only with add and remove");
        }
        try {
            Members members = createMembersClient();
            if (transfers) {
                return transfer(members);
            } else if (!lists) {
                applyChange(force ? members.forced() : members);
                out.println(
                        action.equals("move")
                                ? "done: now start node " + node
                                        + " at that new address, and put the address in its --peers option"
                                : "done");
            }
            List<Members.Member> all = members.list();
            long voters =
                    all.stream().filter(each -> each.role() != Role.OBSERVER).count();
            if (!lists) {
                out.println(
                        "voters: " + voters + "; the cluster survives the loss of " + (voters - 1) / 2 + " of them");
            }
            all.forEach(each -> out.printf(
                    Locale.ROOT,
                    "%-4d %-9s %-24s %s%s%n",
                    each.id(),
                    each.role().name().toLowerCase(Locale.ROOT),
                    each.address().isEmpty() ? "-" : each.address(),
                    each.state(),
                    InstanceNames.formatSuffix(each.name())));
            return ExitCode.OK;
        } catch (Members.RefusedException | IOException e) {
            return reportFailure(e, ExitCode.SOFTWARE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.SOFTWARE;
        }
    }

    private int transfer(Members members) throws Members.RefusedException, InterruptedException {
        if (node != null && node.isBlank()) {
            throw new IllegalArgumentException("the target of the transfer is empty: is a shell variable unset?");
        }
        Members.Transfer done;
        try {
            done = members.transfer(node == null ? "" : node);
        } catch (IllegalStateException e) {
            return reportFailure(e, ExitCode.USAGE);
        }
        out.println("done: node " + done.leader() + InstanceNames.formatSuffix(done.name()) + " leads");
        done.preferred()
                .ifPresent(preferred -> out.println("node " + preferred
                        + " is the preferred leader, and will take over again; for maintenance, stop it"));
        return ExitCode.OK;
    }

    private int reportFailure(Exception failure, int status) {
        System.err.println("regente " + program + " " + action + ": " + failure.getMessage());
        return status;
    }

    private String exampleNodeArgument() {
        return action.equals("remove") ? "2" : "4=10.0.0.4:7101";
    }

    private void applyChange(Members members) throws Members.RefusedException, InterruptedException {
        int equals = node.indexOf('=');
        String number = equals < 0 ? node : node.substring(0, equals);
        if (!number.matches("[1-9][0-9]{0,8}") || (equals < 0) != action.equals("remove")) {
            throw new IllegalArgumentException("'" + node + "' is not a valid argument of " + action
                    + ": give, for example, " + exampleNodeArgument());
        }
        int changed = Integer.parseInt(number);
        String address = node.substring(equals + 1);
        switch (action) {
            case "add" -> members.add(changed, address, this::printWaitReason);
            case "move" -> members.move(changed, address, this::printWaitReason);
            default -> {
                if (members.list().stream().noneMatch(each -> each.id() == changed)) {
                    out.println("node " + changed + " is not a member");
                }
                members.remove(changed, this::printWaitReason);
            }
        }
    }

    private void printWaitReason(String reason) {
        out.println("waiting: " + reason);
        out.flush();
    }

    private Members createMembersClient() throws IOException {
        ElectionBuilder builder = Election.builder(cluster);
        String storeOption = store.findStoreOption();
        if (storeOption != null && program.equals(SERVER)) {
            throw new IllegalArgumentException("a sales server has no " + storeOption + ": give --peers");
        } else if ((storeOption == null) == (peers == null)) {
            throw new IllegalArgumentException("give --peers 1=HOST:PORT,..."
                    + (program.equals(SERVER) ? "" : "; or --kubernetes; or --database URL; but only one of them"));
        } else if (storeOption == null) {
            builder.peers(peers);
        } else if (!spec.commandLine().getParseResult().hasMatchedOption("--cluster")) {
            throw new IllegalArgumentException(storeOption + " needs --cluster NAME, as the instances have it");
        } else {
            LeaseStore leases = store.open();
            builder.register(leases instanceof JdbcRegister database ? database.neverCreateTables() : leases);
        }
        security.describe(builder);
        if (id != null) {
            builder.node(id);
        }
        if (timeout != null) {
            builder.timeout(timeout);
        }
        return builder.members();
    }
}
