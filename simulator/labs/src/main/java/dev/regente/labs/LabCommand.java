package dev.regente.labs;

import dev.regente.labs.definition.Lab;
import dev.regente.labs.definition.LabFiles;
import dev.regente.labs.source.UnusableSubmissionException;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.jvm.HandlerWatchdog;
import dev.regente.sim.replay.ShellCommandFormatter;
import dev.regente.sim.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code lab}: the commands that create, test and grade {@linkplain Lab labs}. */
@Command(
        name = "lab",
        description = "Creates, tests and grades assignments in which students implement elections.",
        mixinStandardHelpOptions = true,
        subcommands = {
            NewCommand.class,
            TestCommand.class,
            NodeCommand.class,
            GradeCommand.class,
            CopyCommand.class,
            GradescopeCommand.class,
            LabCommand.ListCommand.class
        })
public final class LabCommand implements Callable<Integer> {
    /** Exit code: everything succeeded, and all tests passed. */
    static final int PASSED = 0;
    /** Exit code: a test failed, or a submission has no grade. */
    static final int FAILED = 1;
    /** Exit code: the command line or a file is wrong. */
    static final int USAGE_ERROR = 2;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return USAGE_ERROR;
    }

    /** The base class of all lab commands. It provides the {@code --lang} option and the error handling. */
    @Command(mixinStandardHelpOptions = true)
    abstract static class AbstractSubcommand implements Callable<Integer> {
        @Option(
                names = "--lang",
                paramLabel = "en|pt",
                description = "The language of the output (default: the system's).")
        private String language;

        @Spec
        private CommandSpec spec;

        @Override
        public final Integer call() {
            PrintWriter out = spec.commandLine().getOut();
            LocalizedTexts texts = LocalizedTexts.forLanguage(language);
            try {
                int status = execute(texts, out);
                out.flush();
                return status;
            } catch (ScenarioException | IllegalArgumentException e) {
                throw new CommandLine.ParameterException(spec.commandLine(), texts.translate(e.getMessage()), e);
            } catch (UnusableSubmissionException | HandlerWatchdog.HandlerTimeoutException e) {
                out.println(texts.translate(e.getMessage()));
                out.flush();
                return FAILED;
            } catch (IOException | UncheckedIOException e) {
                throw new CommandLine.ParameterException(spec.commandLine(), e.toString(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return FAILED;
            }
        }

        /**
         * Returns a shell command that the user can paste to run {@code regente} with these arguments. It repeats the
         * {@code --lang} option of the current command.
         */
        final String formatCommand(String... parts) {
            List<String> all = new ArrayList<>(List.of(parts));
            if (language != null) {
                all.addAll(List.of("--lang", language));
            }
            return ShellCommandFormatter.formatRegenteCommand("", all.toArray(new String[0]));
        }

        /** Returns the stream for warnings and progress. */
        final PrintWriter getErrorWriter() {
            return spec.commandLine().getErr();
        }

        /** Runs the command, and returns its exit code. */
        abstract int execute(LocalizedTexts texts, PrintWriter out)
                throws IOException, InterruptedException, UnusableSubmissionException;
    }

    /** {@code lab list}: lists the bundled labs. */
    @Command(name = "list", description = "Lists the labs that come with this program.")
    static final class ListCommand extends AbstractSubcommand {
        @Override
        int execute(LocalizedTexts texts, PrintWriter out) throws IOException {
            for (String name : LabFiles.BUNDLED) {
                Lab lab = Lab.read(LabFiles.find(name));
                out.printf(
                        "%-10s %3d %s  %s%n",
                        name,
                        lab.totalPoints(),
                        texts.format("points"),
                        lab.title().inLanguage(texts.portuguese()));
            }
            return PASSED;
        }
    }
}
