package dev.regente.cli;

import dev.regente.election.protocol.TerminalText;
import dev.regente.kit.ProcessCluster;
import dev.regente.sim.cli.SimCommand;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;

/**
 * The entry point of all {@code regente} commands. It loads only the classes of the given command, so that a node
 * starts in a fraction of a second.
 *
 * <p>Exit codes: 0 success, 1 failure, 2 wrong command line or configuration, 70 internal error.
 */
public final class Main {

    /**
     * Describes one top-level command.
     *
     * @param heading the heading under which {@code regente --help} lists the command
     * @param className the name of the class that implements the command
     * @param summary the short description that {@code regente --help} shows
     */
    record Command(String heading, String name, String className, String summary) {}

    private static final String ELECTION = "Leader election";
    private static final String SALES = "The sales system";
    private static final String COURSES = "Courses and research";
    private static final String EXAMPLES = "Example servers";
    private static final String HELP = "Help";

    static final List<Command> COMMANDS = List.of(
            new Command(ELECTION, "run", "dev.regente.cli.RunCommand", "runs any program on the leader only"),
            new Command(
                    ELECTION,
                    "node",
                    "dev.regente.cli.NodeCommand",
                    "a node of a leader election, without an application"),
            new Command(ELECTION, "key", "dev.regente.cli.KeyCommand", "creates the key that nodes share"),
            new Command(SALES, "demo", "dev.regente.cli.DemoCommand", "a whole cluster on this machine, with failures"),
            new Command(SALES, "server", "dev.regente.sales.server.ServerCommand", "a node of the sales server"),
            new Command(
                    SALES,
                    "sales",
                    "dev.regente.sales.client.SalesCommand",
                    "the sales client: sales, imports, reports"),
            new Command(COURSES, "sim", "dev.regente.cli.SimulatorCommand", "the simulator and its playground"),
            new Command(
                    COURSES, "lab", "dev.regente.labs.LabCommand", "assignments for courses, which grade themselves"),
            new Command(
                    COURSES,
                    "bench",
                    "dev.regente.bench.BenchCommand",
                    "benchmarks: failover time, CPU and memory use"),
            new Command(
                    EXAMPLES, "atm", "dev.regente.examples.atm.AtmCommand", "a cash machine: an example of fencing"),
            new Command(
                    EXAMPLES,
                    "mail",
                    "dev.regente.examples.mail.MailCommand",
                    "example mail server with one active node"),
            new Command(
                    EXAMPLES,
                    "clinic",
                    "dev.regente.examples.clinic.ClinicCommand",
                    "example booking server; reads need no leader"),
            new Command(HELP, "manual", "dev.regente.cli.ManualCommand", "shows the manual in a browser"),
            new Command(
                    HELP,
                    "completion",
                    "dev.regente.cli.CompletionCommand",
                    "lets the shell complete commands and options"));

    /** The commands that can run a server. */
    private static final Set<String> SERVERS = Set.of("node", "server", "atm", "mail", "clinic");

    /** The exit code for an internal error: {@code EX_SOFTWARE} of {@code sysexits.h}. */
    private static final int INTERNAL_ERROR = 70;

    /** The property for how many seconds the JVM caches the address of a host name. */
    private static final String ADDRESS_CACHE_SECONDS = "sun.net.inetaddr.ttl";

    /** The security property for how many seconds the JVM caches a failed lookup of a host name. */
    private static final String FAILURE_CACHE_SECONDS = "networkaddress.cache.negative.ttl";

    private Main() {}

    /** Runs the command and ends the process with its exit code. */
    public static void main(String[] args) {
        if (Boolean.getBoolean("regente.endWithParent")) {
            ProcessCluster.endWithParent();
        }
        setOutputEncodingProperties();
        if (System.getProperty(ADDRESS_CACHE_SECONDS) == null) {
            // The JVM's default DNS cache time of 30 s is too long when nodes are waiting for a peer whose address has
            // changed.
            System.setProperty(ADDRESS_CACHE_SECONDS, "2");
        }
        if (args.length > 0 && args[0].equals("sim")) {
            // The simulator writes the version into the files that it creates.
            System.setProperty("regente.version", VersionReader.read());
        }
        if (args.length > 0 && SERVERS.contains(args[0])) {
            installFatalErrorHandler(args[0]);
            if ("10".equals(Security.getProperty(FAILURE_CACHE_SECONDS))) {
                // Cache failed DNS lookups for less than the JDK's default of 10 s, because a container's host name
                // cannot be resolved while it restarts.
                Security.setProperty(FAILURE_CACHE_SECONDS, "1");
            }
        }
        int status;
        try {
            status = runCommand(readTypedArguments(args), System.out, System.err);
        } catch (RuntimeException | Error e) {
            // Errors such as a missing class get their own exit code. If they were not caught, the JVM would exit with
            // status 1, which commands use for ordinary failures.
            System.err.println("regente: " + describeError(e));
            status = INTERNAL_ERROR;
        }
        System.out.flush();
        System.exit(status);
    }

    /** Returns the arguments, which {@code regente.cmd} passes in a variable for the command {@code run}. */
    private static String[] readTypedArguments(String[] args) {
        String typed = System.getenv(WindowsCommandLine.ARGUMENTS);
        return typed != null && List.of(args).equals(List.of("run"))
                ? WindowsCommandLine.split(typed).toArray(String[]::new)
                : args;
    }

    /** Makes picocli, which reads only the properties' former names, print in the encodings of standard output and error. */
    static void setOutputEncodingProperties() {
        System.setProperty("sun.stdout.encoding", System.getProperty("stdout.encoding"));
        System.setProperty("sun.stderr.encoding", System.getProperty("stderr.encoding"));
    }

    /**
     * Installs a handler that halts this process as soon as any thread dies of an {@link Error}, because a server could
     * otherwise look healthy while doing nothing. The nonzero exit code makes a process supervisor restart the server.
     * Other uncaught exceptions affect at most one client's request, and are only printed.
     */
    private static void installFatalErrorHandler(String command) {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {
            try {
                System.err.println("regente " + command + ": the thread " + thread.getName() + " has failed:");
                e.printStackTrace();
            } finally {
                if (e instanceof Error) {
                    // Use halt() rather than exit(), which needs memory and may wait for the failed thread.
                    Runtime.getRuntime().halt(ExitCode.SOFTWARE);
                }
            }
        });
    }

    /** Runs the command that the arguments name, and returns its exit code. */
    static int runCommand(String[] args, PrintStream out, PrintStream err) {
        if (args.length == 0) {
            err.print(formatUsage());
            return ExitCode.USAGE;
        }
        String[] rest = Arrays.copyOfRange(args, 1, args.length);
        switch (args[0]) {
            case "--help", "-h", "help" -> {
                if (rest.length > 0) {
                    String[] asked = Arrays.copyOf(rest, rest.length + 1);
                    asked[rest.length] = "--help";
                    return runCommand(asked, out, err);
                }
                out.print(formatUsage());
                return ExitCode.OK;
            }
            case "--version", "-V" -> {
                out.println("regente " + VersionReader.read() + ", Java " + System.getProperty("java.runtime.version"));
                return ExitCode.OK;
            }
            case "train" -> {
                return ClassDataSharingTrainer.loadClasses(rest);
            }
            default -> {
                return isSimRunWithoutOptions(args)
                        ? SimCommand.runScenario(
                                args[2],
                                new PrintWriter(out, true, out.charset()),
                                new PrintWriter(err, true, err.charset()))
                        : parseAndExecute(args[0], rest, err);
            }
        }
    }

    /**
     * Returns whether the arguments are exactly {@code sim run NAME}, which can run without the command-line parser.
     */
    private static boolean isSimRunWithoutOptions(String... args) {
        return args.length == 3
                && args[0].equals("sim")
                && args[1].equals("run")
                && !args[2].startsWith("-")
                && !args[2].startsWith("@");
    }

    /**
     * Returns whether the arguments of {@code regente node} or {@code regente server} ask for an action on the
     * cluster's member list, which {@link MembersCommand} performs. For {@code node}, an unknown action such as a
     * misspelling also returns true, so that {@code MembersCommand} can list the valid actions in its error message.
     */
    private static boolean isMembersCommand(String name, String... arguments) {
        String action = arguments.length == 0 ? "" : arguments[0];
        return switch (name) {
            case "server" -> MembersCommand.ACTIONS.contains(action);
            case "node" -> action.matches("[a-z][a-z-]*") && !action.equals("replace");
            default -> false;
        };
    }

    /** Returns the command for an action on a stopped node that has options of its own. */
    private static Optional<Object> findAction(String name, String action) {
        if (List.of("node", "server").contains(name) && action.equals(ForceAloneCommand.NAME)) {
            return Optional.of(new ForceAloneCommand(name));
        }
        return name.equals("server") && action.equals("replace")
                ? Optional.of(new ServerReplaceCommand())
                : Optional.empty();
    }

    private static int parseAndExecute(String name, String[] typed, PrintStream err) {
        for (Command command : COMMANDS) {
            if (command.name().equals(name)) {
                String[] rest;
                try {
                    rest = OptionsFileExpander.expand(typed);
                } catch (IllegalArgumentException e) {
                    err.println("regente " + name + ": " + describeError(e));
                    return ExitCode.USAGE;
                }
                Optional<Object> action = rest.length == 0 ? Optional.empty() : findAction(name, rest[0]);
                if (action.isPresent()) {
                    return configureCommandLine(new CommandLine(action.get()), "regente " + name + " " + rest[0])
                            .execute(Arrays.copyOfRange(rest, 1, rest.length));
                }
                Object instance = isMembersCommand(name, rest) ? new MembersCommand(name) : instantiateCommand(command);
                CommandLine line =
                        name.equals("sim") ? createSimulatorCommandLine(instance, rest) : new CommandLine(instance);
                return configureCommandLine(line, "regente " + name).execute(rest);
            }
        }
        err.println("regente: no command is named " + toSingleLine(name)
                + CommandSuggestions.suggestCommand(name).orElse("; regente --help lists them"));
        return ExitCode.USAGE;
    }

    /**
     * Creates the command line of {@code regente sim} with only the requested subcommand, because creating all twenty
     * subcommands takes as long as a short simulation.
     */
    static CommandLine createSimulatorCommandLine(Object command, String... rest) {
        for (Class<?> type = command.getClass(); rest.length > 0 && type != Object.class; type = type.getSuperclass()) {
            for (Class<?> subcommand :
                    type.getAnnotation(CommandLine.Command.class).subcommands()) {
                if (subcommand.getAnnotation(CommandLine.Command.class).name().equals(rest[0])) {
                    // Pass a CommandLine and not the class, which would lack the options that the subcommand adds
                    // programmatically.
                    return new CommandLine(CommandLine.Model.CommandSpec.create())
                            .addSubcommand(new CommandLine(subcommand));
                }
            }
        }
        return new CommandLine(command);
    }

    static Object instantiateCommand(Command command) {
        try {
            return Class.forName(command.className()).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalStateException("the command " + command.name() + " is broken in this build", e);
        }
    }

    /**
     * Creates a picocli parser for the given command. The parser reports every error in a single line, never with a
     * stack trace.
     */
    static CommandLine createCommandLine(Object command, String name) {
        return configureCommandLine(new CommandLine(command), name);
    }

    private static CommandLine configureCommandLine(CommandLine line, String name) {
        setVersionRecursively(line);
        HelpLayout.installOn(line);
        return line.setCommandName(name)
                .setExpandAtFiles(false) // OptionsFileExpander expands them instead
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((e, args) -> {
                    CommandLine failed = e.getCommandLine();
                    String full = failed.getCommandSpec().qualifiedName();
                    String problem = describeMissingOptionsFile(e, args).orElse(toSingleLine(e.getMessage()));
                    failed.getErr()
                            .println(full + ": "
                                    + problem.replaceFirst("(?<=[\\p{L}\\d)'\"])\\.$", "")
                                    + CommandSuggestions.suggestSubcommand(e).orElse("; " + full + " --help explains"));
                    return ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((e, failed, parsed) -> {
                    String full = failed.getCommandSpec().qualifiedName();
                    failed.getErr().println(full + ": " + describeError(e));
                    return e instanceof IllegalArgumentException ? ExitCode.USAGE : ExitCode.SOFTWARE;
                });
    }

    /**
     * Returns an error message if a parse error was caused by an {@code @FILE} argument whose file does not exist or
     * is unreadable.
     */
    private static Optional<String> describeMissingOptionsFile(CommandLine.ParameterException e, String... args) {
        Stream<String> suspects = e instanceof CommandLine.UnmatchedArgumentException unknown
                ? unknown.getUnmatched().stream()
                : Arrays.stream(args).limit(1);
        return suspects.filter(argument -> argument.startsWith("@"))
                .map(argument -> "the options file " + argument.substring(1) + " does not exist or is not readable")
                .findFirst();
    }

    private static void setVersionRecursively(CommandLine line) {
        line.getCommandSpec().version("regente " + VersionReader.read());
        line.getSubcommands().values().forEach(Main::setVersionRecursively);
    }

    private static String describeError(Throwable e) {
        if (e.getMessage() == null) {
            return e.getClass().getSimpleName();
        }
        // After a failure to load a class, do not call toSingleLine, because it needs a library class that may be
        // missing too. Such a message contains no user input, so it is safe to print unfiltered.
        return isMissingClass(e) || isMissingClass(e.getCause()) ? e.getMessage() : toSingleLine(e.getMessage());
    }

    private static boolean isMissingClass(Throwable e) {
        return e instanceof NoClassDefFoundError || e instanceof ClassNotFoundException;
    }

    private static String toSingleLine(String message) {
        // Remove the Java exceptions that the command-line parser quotes, because they do not help users.
        String line = String.valueOf(message)
                .replaceAll("\\s*\\(java\\.[\\w.]*(Exception|Error):? [^)]*\\)", "")
                .strip()
                .replaceAll("[:;,]?\\s*\\R\\s*", "; ");
        // The message may quote the user's input, so control characters are removed.
        return TerminalText.replaceUnsafe(line, "");
    }

    static String formatUsage() {
        StringBuilder text = new StringBuilder("""
                usage: regente COMMAND [options]

                Regente is leader election for Java, with the Bully and Ring algorithms; a sales
                system that elects its coordinator with it; and a deterministic simulator.

                Try first:
                  regente demo                                    kill the leader, lose no sale
                  regente sim playground --out playground.html    elections in your browser
                """);
        String heading = "";
        for (Command command : COMMANDS) {
            if (!command.heading().equals(heading)) {
                heading = command.heading();
                text.append('\n').append(heading).append(":\n");
            }
            text.append(String.format("  %-10s %s", command.name(), command.summary()))
                    .append('\n');
        }
        return text.append("\nregente COMMAND --help lists the options of a command, regente --version the version.\n")
                .toString();
    }
}
