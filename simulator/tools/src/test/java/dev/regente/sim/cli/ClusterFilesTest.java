package dev.regente.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.regente.election.kernel.Host;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.algorithm.paper.AlgorithmKernel;
import dev.regente.sim.algorithm.paper.Setting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The job files in docs/cluster can be parsed, are consistent, and contain valid command lines. */
@Tag("slow")
class ClusterFilesTest {
    private static final Path FOLDER =
            Path.of(System.getProperty("regente.home", "../..")).resolve("docs/cluster");

    @TempDir
    Path folder;

    /** Parses the arguments after {@code sim} as a shell would pass them, with these names and values of variables. */
    private static CommandLine.ParseResult parseSweep(String script, String... values) {
        String line = script.replace("\\\n", " ")
                .lines()
                .filter(each -> each.contains(" sim sweep "))
                .findFirst()
                .orElseThrow();
        for (int i = 0; i < values.length; i += 2) {
            line = line.replace(values[i], values[i + 1]);
        }
        List<String> words = Arrays.stream(
                        line.substring(line.indexOf(" sim ") + 5).strip().split("\\s+"))
                .map(word -> word.replace("\"", ""))
                .toList();
        assertThat(words).noneMatch(word -> word.contains("$"));
        return SimCommand.createCommandLine()
                .parseArgs(words.toArray(String[]::new))
                .subcommand();
    }

    @Test
    void kubernetesJobIsConsistent() throws IOException {
        JsonNode job =
                new ObjectMapper(new YAMLFactory()).readTree(Files.readString(FOLDER.resolve("kubernetes-job.yaml")));
        assertThat(job.at("/apiVersion").asText()).isEqualTo("batch/v1");
        assertThat(job.at("/kind").asText()).isEqualTo("Job");
        JsonNode spec = job.get("spec");
        assertThat(spec.get("completionMode").asText()).isEqualTo("Indexed");
        JsonNode pod = spec.at("/template/spec");
        JsonNode container = pod.at("/containers/0");
        assertThat(container.at("/env/0/name").asText()).isEqualTo("SHARDS");
        assertThat(container.at("/env/0/value").asText())
                .isEqualTo(spec.get("completions").asText());
        assertThat(spec.at("/podFailurePolicy/rules/0/onExitCodes/containerName")
                        .asText())
                .isEqualTo(container.get("name").asText());
        assertThat(spec.at("/podFailurePolicy/rules/0/onExitCodes/values/0").asInt())
                .as("the status of wrong input")
                .isEqualTo(2);
        assertThat(spec.at("/podFailurePolicy/rules/1/onPodConditions/0/status").asText())
                .as("the schema demands it")
                .isEqualTo("True");
        assertThat(pod.get("restartPolicy").asText())
                .as("a failure policy needs it")
                .isEqualTo("Never");
        Set<String> volumes = new HashSet<>();
        pod.get("volumes").forEach(volume -> volumes.add(volume.get("name").asText()));
        container
                .get("volumeMounts")
                .forEach(mount -> assertThat(volumes).contains(mount.get("name").asText()));
        CommandLine.ParseResult sweep =
                parseSweep(container.at("/args/0").asText(), "$JOB_COMPLETION_INDEX", "19", "$SHARDS", "20");
        assertThat(sweep.commandSpec().name()).isEqualTo("sweep");
        assertThat(sweep.matchedOptionValue("--shard", "")).isEqualTo("19/20");
        assertThat(sweep.matchedOptionValue("--out", Path.of(""))).isEqualTo(Path.of("/results"));
    }

    /** Stands in for Slurm: runs a copy of the script for each task of the array, and notes the exit status. */
    private static final String SBATCH = """
            #!/bin/bash
            last=${1#--array=0-}
            cp "$2" spool
            shift 2
            for task in $(seq 0 "$last"); do
                SLURM_SUBMIT_DIR=$PWD SLURM_ARRAY_TASK_ID=$task SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_MAX=$last \\
                    SLURM_CPUS_PER_TASK=2 bash spool "$@"
                echo "task $task ended with $?"
            done
            """;

    /** Leads. While there is a file {@code power-cut}, the tenth start of a node ends the process at once. */
    public static final class PowerCut extends AlgorithmKernel<String> {

        /** Creates a node for this setting. */
        public PowerCut(Setting setting) {
            super(setting);
        }

        @Override
        protected void begin() {
            int starts = Integer.getInteger("starts", 0) + 1;
            System.setProperty("starts", Integer.toString(starts));
            if (starts >= 10 && new File("power-cut").delete()) {
                Runtime.getRuntime().halt(137);
            }
            lead();
        }

        @Override
        public void received(NodeId from, String message, Host<String> current) {}
    }

    /** Runs a command line in the folder, with a launcher that starts the simulator of this build. */
    private String shell(String line) throws IOException, InterruptedException {
        assumeThat(Path.of("/bin/bash")).exists();
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("/bin/bash", "-c", line).directory(folder.toFile());
        builder.environment().put("REGENTE_HOME", folder.resolve("home").toString());
        builder.environment()
                .put(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin/java").toString());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        return Files.readString(output);
    }

    @Test
    void slurmArrayGivesTheSameBytesAsOneMachineAlsoAfterAPowerCut() throws IOException, InterruptedException {
        String script = FOLDER.resolve("slurm-array.sh").toAbsolutePath().toString();
        assertThat(Files.readString(Path.of(script)).lines().filter(line -> line.startsWith("#SBATCH")))
                .isNotEmpty()
                .allMatch(line -> line.matches("#SBATCH --[a-z-]+(=\\S+)?"));
        Files.writeString(folder.resolve("my-sweep.yaml"), """
                name: wave
                until: 1s
                cluster: { algorithm: "class:%s", safety: classic, nodes: 1, heartbeat: off }
                sweep: { cluster.timeout: [1s, 2s], seeds: 0..19 }
                """.formatted(PowerCut.class.getName()));
        Files.writeString(folder.resolve("sbatch"), SBATCH);
        Path launcher = Files.createDirectories(folder.resolve("home/bin")).resolve("regente");
        Files.writeString(launcher, """
                #!/bin/sh
                shift
                exec "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC dev.regente.sim.cli.SimCommand "$@"
                """);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        String submit = "bash sbatch --array=0-1 " + script + " my-sweep.yaml results";

        Files.writeString(folder.resolve("power-cut"), "");
        assertThat(shell(submit)).contains("task 0 ended with 137\n", "task 1 ended with 0\n");
        assertThat(shell("home/bin/regente sim merge results; echo ended with $?"))
                .contains("missing", "ended with 2\n");
        assertThat(shell(submit)).contains("task 0 ended with 0\n", "task 1 ended with 0\n");
        assertThat(
                        shell(
                                "home/bin/regente sim merge results && home/bin/regente sim sweep my-sweep.yaml --out one"
                                        + " && for file in one/*.jsonl one/*.csv; do cmp $file results/${file#one/} && echo same; done"))
                .containsPattern("same\nsame\n$");
    }

    /** A batch system sees only the exit status of a task. */
    @Test
    void taskSucceedsOnlyIfItsShardIsComplete() throws IOException, InterruptedException {
        String script = Files.readString(FOLDER.resolve("slurm-array.sh"));
        assertThat(runTask(script, 0)).isZero();
        assertThat(runTask(script, 2)).isEqualTo(2);
        assertThat(runTask(script, 70)).as("an error of the program").isEqualTo(70);
        assertThat(runTask(script, 1)).as("a JVM that could not start").isEqualTo(1);
        Files.writeString(folder.resolve("wave-0123.3-of-100.shard"), "");
        assertThat(runTask(script, 1)).as("a run that did not hold").isZero();
        assertThat(runTask(script, 70)).isEqualTo(70);

        String job = new ObjectMapper(new YAMLFactory())
                .readTree(Files.readString(FOLDER.resolve("kubernetes-job.yaml")))
                .at("/spec/template/spec/containers/0/args/0")
                .asText()
                .replace("/results", folder.toString())
                .replace("/opt/regente/bin/regente", folder.resolve("regente").toString());
        assertThat(runTask(job, 0)).isZero();
        assertThat(runTask(job, 1)).isZero();
        assertThat(runTask(job, 70)).isEqualTo(70);
        Files.delete(folder.resolve("wave-0123.3-of-100.shard"));
        assertThat(runTask(job, 1)).isEqualTo(1);
    }

    /** Returns the exit status of task 3 of 100 if the simulator exits with {@code status}. */
    private int runTask(String script, int status) throws IOException, InterruptedException {
        assumeThat(Path.of("/bin/bash")).exists();
        Path launcher = Files.writeString(folder.resolve("regente"), "#!/bin/sh\nexit " + status + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        ProcessBuilder builder = new ProcessBuilder("/bin/bash", "-c", script, "task", "wave", folder.toString());
        builder.environment()
                .putAll(Map.of(
                        "REGENTE_HOME", folder.toString(),
                        "SLURM_SUBMIT_DIR", folder.toString(),
                        "SLURM_ARRAY_TASK_ID", "3",
                        "SLURM_ARRAY_TASK_MAX", "99",
                        "JOB_COMPLETION_INDEX", "3",
                        "SHARDS", "100"));
        Process task = builder.inheritIO().start();
        assertThat(task.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return task.exitValue();
    }
}
