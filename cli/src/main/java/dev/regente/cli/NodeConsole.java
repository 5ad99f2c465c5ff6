package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.picocli.DurationConverter;
import dev.regente.election.platform.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.time.Duration;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads and runs the commands of {@code regente node --commands}, one per line: {@code hand-off}, {@code hand-off 2} or
 * {@code step-down 10s}. Their results appear among the events of the node.
 */
record NodeConsole(Election election, Reader in, PrintStream errors) {

    /** Starts a daemon thread that runs commands until the input ends or the process exits. */
    void start() {
        Threads.runInBackground("regente-commands", this::readAndRunCommands);
    }

    void readAndRunCommands() {
        BufferedReader lines = new BufferedReader(in);
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank()) {
                    runCommand(line.strip());
                }
            }
        } catch (IOException e) {
            errors.println("regente node: no more commands can be read: " + e.getMessage());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void runCommand(String line) {
        String[] words = line.split("\\s+", -1);
        if (words[0].equals("hand-off") && words.length == 1) {
            election.handOff();
        } else if (words[0].equals("hand-off") && words.length == 2 && words[1].matches("[1-9][0-9]{0,8}")) {
            election.handOff(Integer.parseInt(words[1]));
        } else if (words[0].equals("step-down") && words.length == 2 && parseDurationOrNull(words[1]) != null) {
            election.stepDown(parseDurationOrNull(words[1]));
        } else {
            errors.println(
                    "regente node: '" + line + "' is not a command. Use one of: hand-off, hand-off 2, step-down 10s");
        }
    }

    private static Duration parseDurationOrNull(String text) {
        try {
            return new DurationConverter().convert(text);
        } catch (TypeConversionException e) {
            return null;
        }
    }
}
