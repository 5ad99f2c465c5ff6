package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sweep reuses the rows of a kernel in another language only if it knows, or is told, that the kernel is the same. */
class SweepReuseIT extends CommandTest {
    private static final String KERNEL = """
        import {createInterface} from "node:readline";
        import {effects} from "./effects.mjs";
        for await (const line of createInterface({input: process.stdin})) console.log(JSON.stringify({version: 1, state: 0, effects: line.includes('"started"') ? effects : []}));
        """;

    @TempDir
    Path folder;

    private String sweep(boolean allLead, String... options) throws IOException {
        Files.writeString(
                folder.resolve("effects.mjs"),
                "export const effects = [" + (allLead ? "{type: 'publish', notice: {$type: 'Elected', token: 0}}" : "")
                        + "];");
        Path kernel = Files.writeString(folder.resolve("kernel.mjs"), KERNEL);
        Path scenario = Files.writeString(
                folder.resolve("a.yaml"),
                "{ cluster: { algorithm: 'process:k' }, expect: { always: [one-leader-at-a-time] } }");
        String command = "--kernel=k=\"" + Programs.require("node", "apt install nodejs") + "\" \"" + kernel + "\"";
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        sim(Stream.concat(Stream.of("sweep", scenario.toString(), command, "--out=" + folder), Stream.of(options))
                .toArray(String[]::new));
        return out.toString() + err;
    }

    @Test
    void changeOfAnImportedFileIsNotHidden() throws IOException {
        assertThat(sweep(false, "--seeds=1..4")).contains("4 runs, 0 failed");
        assertThat(sweep(true, "--seeds=1..4")).contains("4 runs, 4 failed", "add --resume");
        assertThat(sweep(true, "--seeds=1..4", "--resume")).contains("4 were in");
        assertThat(sweep(true, "--seeds=1..6", "--resume")).contains("4 were in", "6 runs, 6 failed");
        assertThat(sweep(false, "--seeds=1..2")).contains("2 runs, 0 failed");
        assertThat(sim("summary", folder.toString()))
                .as("the largest sweep is outdated")
                .isEqualTo(2);
        assertThat(sim("merge", folder.toString())).isEqualTo(2);
    }
}
