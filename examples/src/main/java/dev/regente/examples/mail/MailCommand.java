package dev.regente.examples.mail;

import dev.regente.examples.kit.demo.CommandRunner;
import picocli.CommandLine.Command;

/** {@code regente mail}: the commands of the mail server example. */
@Command(
        name = "mail",
        mixinStandardHelpOptions = true,
        description = "E-mail on several nodes; its lesson is a single active worker with redelivery.",
        subcommands = {MailServerCommand.class, MailClientCommand.class})
public final class MailCommand {
    /** Runs the lesson on redelivery. */
    @Command(
            name = "demo",
            mixinStandardHelpOptions = true,
            description = "Runs a walk-through on three processes; the same as server --demo.")
    int demo() {
        return CommandRunner.run(new MailServerCommand(), "--demo");
    }
}
