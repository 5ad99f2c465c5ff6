package dev.regente.sales.client.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.regente.sales.client.model.FailureOutcome;
import dev.regente.sales.client.model.SalesException;
import dev.regente.sales.client.view.LocalizedMessages;
import dev.regente.sales.client.view.Terminal;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The base class of the sales subcommands. The exit status is 0 for success, 1 for a failure and 2 for a usage error. A
 * failure prints one line that says whether the operation may have been carried out.
 */
@Command(mixinStandardHelpOptions = true)
public abstract class SalesAction implements Callable<Integer> {
    /**
     * The name of the picocli mixin that holds the {@link SalesOptions}. The parent command declares this mixin, and
     * all subcommands share it.
     */
    public static final String OPTIONS = "options";

    @Spec
    private CommandSpec spec;

    /**
     * The base class of commands that change data. When such a command fails, its message says whether the change may
     * have been carried out.
     */
    abstract static class WriteAction extends SalesAction {}

    /** Runs the command and prints the result. */
    protected abstract void run() throws SalesException;

    @Override
    public final Integer call() {
        try {
            run();
            return CommandLine.ExitCode.OK;
        } catch (SalesException e) {
            reportFailure(e);
            return CommandLine.ExitCode.SOFTWARE;
        }
    }

    private void reportFailure(SalesException e) {
        if (options().isJsonOutput()) {
            ObjectNode problem = newJsonObject();
            problem.put("outcome", determineOutcome(e).code());
            problem.put("status", e.status());
            problem.put("error", e.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'));
            if (!e.reason().isEmpty()) {
                problem.put("reason", e.reason());
            }
            problem.put("detail", texts().formatReason(e));
            addJsonFields(problem);
            printLine(out(), problem.toString());
        }
        printLine(err(), describeFailure(e) + formatHint(e));
    }

    /** Returns the human-readable message for a failure. */
    String describeFailure(SalesException e) {
        return this instanceof WriteAction ? texts().formatFailure(determineOutcome(e), e) : texts().formatReason(e);
    }

    /** Creates the error for invalid or contradictory options, which leads to exit status 2. */
    final CommandLine.ParameterException usageError(String why) {
        return new CommandLine.ParameterException(spec.commandLine(), why);
    }

    /**
     * Returns whether a failed command may have been carried out. By default this is the outcome that the exception
     * reports; a command that knows more overrides this method.
     */
    FailureOutcome determineOutcome(SalesException e) {
        return e.outcome();
    }

    /**
     * Returns advice to append to the error message, beginning with a separator, or an empty string if there is no
     * advice.
     */
    String formatHint(SalesException e) {
        return "";
    }

    /** Lets a command add its own fields to the JSON output for a failure. */
    void addJsonFields(ObjectNode problem) {}

    /** Prints a result: {@code forPrograms} if {@code --json} was given, and otherwise {@code forPeople}. */
    final void print(JsonNode forPrograms, String forPeople) {
        printLine(out(), options().isJsonOutput() ? forPrograms.toString() : forPeople);
    }

    static ObjectNode newJsonObject() {
        return JsonNodeFactory.instance.objectNode();
    }

    static void printLine(PrintWriter to, String line) {
        to.println(line);
        to.flush();
    }

    /** Returns the options of this command or of its parent. */
    final SalesOptions options() {
        CommandSpec holder = spec.mixins().containsKey(OPTIONS) ? spec : spec.parent();
        return (SalesOptions) holder.mixins().get(OPTIONS).userObject();
    }

    /** Returns the messages in the selected language. */
    protected final LocalizedMessages texts() {
        return options().texts();
    }

    /** Returns the terminal for questions to the user. */
    protected final Terminal terminal() {
        return options().getOrOpenTerminal(out());
    }

    /**
     * Asks the yes-or-no question with the message key {@code question}. Returns empty if there is no user to answer.
     */
    final Optional<Boolean> askYesOrNo(String question, Object... arguments) {
        if (!options().isInteractive()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new UserPrompter(terminal(), texts()).confirm(question, arguments));
        } catch (UserPrompter.EndOfInput e) {
            return Optional.empty();
        }
    }

    final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    final PrintWriter err() {
        return spec.commandLine().getErr();
    }
}
