package dev.regente.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.regente.support.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Test machines on the network 10.0.0.0/24, which is connected to nothing else. They find the built archive in {@code /site}. */
final class Site implements AutoCloseable {
    static final Path HOME = Path.of(System.getProperty("regente.home")).toAbsolutePath();
    static final Path ARCHIVES = HOME.resolve("release/archives");
    static final String VERSION = System.getProperty("regente.version");
    static final Duration LIMIT = Duration.ofMinutes(5);

    private static final int LAST_LINES = 25;

    private final Path directory;
    private final Machine networkSwitch;
    private final List<Machine> machines = new ArrayList<>();
    private final Map<String, String> names = new TreeMap<>(Map.of("localhost", "127.0.0.1"));
    private final long began = System.nanoTime();

    /** Ends the calling test if this system cannot run machines. */
    Site(Path temporary) throws IOException, InterruptedException {
        Programs.require("dpkg-deb", "use Debian or Ubuntu");
        Programs.require("nsenter", "apt-get install util-linux");
        Programs.require("ip", "apt-get install iproute2");
        Programs.require("curl", "apt-get install curl");
        Programs.require("openssl", "apt-get install openssl");
        Programs.require("systemd-analyze", "apt-get install systemd");
        if (new ProcessBuilder("unshare", "--mount", "--net", "true").start().waitFor() != 0) {
            Programs.skipOrFail("this user may not create namespaces. To run this test: be root");
        }
        directory = Files.createDirectory(temporary.resolve("site"));
        String archive = "regente-" + VERSION + ".tar.gz";
        Files.copy(ARCHIVES.resolve("target").resolve(archive), directory.resolve(archive));
        writeNames();
        networkSwitch = new Machine(directory, "switch");
        networkSwitch.run("ip link add bridge type bridge; ip link set bridge up");
    }

    /** Returns the directory that all machines have as {@code /site}. */
    Path directory() {
        return directory;
    }

    /** Starts a new machine with the address 10.0.0.HOST. An earlier one with this address must be off; its files are deleted. */
    Machine newMachine(int host) throws IOException, InterruptedException {
        String address = "10.0.0." + host;
        networkSwitch.run("rm -rf /site/" + address);
        Machine machine = new Machine(directory, address);
        machines.add(machine);
        String port = "port" + machines.size();
        outside(
                "nsenter",
                "--target=" + networkSwitch.init(),
                "--net",
                "ip",
                "link",
                "add",
                port,
                "up",
                "master",
                "bridge",
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                Long.toString(machine.init()));
        // With a new hardware address, connections to a replaced machine would time out until the ARP caches expire.
        machine.run(String.format("ip link set eth0 address 02:00:00:00:00:%02x", host));
        machine.run("ip address add " + address + "/24 dev eth0; ip link set eth0 up; ln -s /site/regente* .");
        return machine;
    }

    /** Runs a program on the system of the test. */
    static void outside(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    /** Lets a name resolve to a machine, on all machines. */
    void name(String name, Machine machine) throws IOException {
        names.put(name, machine.address());
        writeNames();
    }

    private void writeNames() throws IOException {
        StringBuilder text = new StringBuilder();
        names.forEach((name, address) -> text.append(String.format("%-15s %s\n", address, name)));
        // never shorter than before, so nobody reads an empty file
        Files.writeString(directory.resolve("hosts"), text, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Prints what the test does next, with the seconds since its start. */
    void step(String what) {
        System.out.println(Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s: " + what);
    }

    /** Returns the lines of a file that is being written; none before its first. */
    static List<String> lines(Path file) {
        try {
            return Files.exists(file)
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                            .lines()
                            .toList()
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prints the end of each journal, to explain a failure. */
    void printJournals() {
        for (Machine machine : machines) {
            List<String> lines = machine.journal();
            System.out.println("---- " + machine.address());
            lines.stream().skip(Math.max(0, lines.size() - LAST_LINES)).forEach(System.out::println);
        }
    }

    @Override
    public void close() {
        machines.forEach(Machine::powerOff);
        networkSwitch.powerOff();
    }
}
