package dev.regente.examples.mail;

import dev.regente.examples.kit.demo.ScriptedDemoCommand;
import picocli.CommandLine.Command;

/** {@code regente mail}: the commands of the mail server example. */
@Command(
        name = "mail",
        mixinStandardHelpOptions = true,
        description = "E-mail on several nodes; demonstrates a single active worker with redelivery.",
        subcommands = {MailServerCommand.class, MailClientCommand.class, ScriptedDemoCommand.class})
public final class MailCommand {}
