package dev.regente.cli;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionEvent;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.observe.Counters;
import dev.regente.election.observe.ElectionHttp;
import dev.regente.election.observe.EventLog;
import dev.regente.election.observe.JfrMetrics;
import dev.regente.election.observe.TraceLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options for observing a node: over HTTP, in files, and with the JDK's flight recorder. */
final class ObservationOptions {
    private static final long LOG_BYTES = 10_000_000;
    private static final int LOGS_KEPT = 4;
    private static final long TRACE_BYTES = 20_000_000;
    private static final int TRACES_KEPT = 2;
    private static final int MAX_PORT = 65535;

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            converter = HttpAddressConverter.class,
            description = "Serve the HTTP endpoints /live, /ready, /leader, /token, /explain and /metrics at this"
                    + " address. The default host is loopback. With port 0, a free port is chosen and printed.")
    InetSocketAddress http;

    @Option(
            names = "--event-log",
            paramLabel = "FILE",
            description = "Also write every event to this file as a line of JSON. The log is rotated over at most 5"
                    + " files of 10 MB.")
    Path eventLog;

    @Option(
            names = "--jfr",
            description = "Also send events to the JDK's flight recorder. Start the recorder with"
                    + " REGENTE_JAVA_OPTS=-XX:StartFlightRecording=filename=node.jfr.")
    boolean jfr;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Also write a detailed trace of the election to this file, rotated over at most 3 files"
                    + " of 20 MB. Use regente sim view to see the traces of all nodes together.")
    Path trace;

    @Option(
            names = "--messages",
            description = "Also print each message that is sent or received, like 2 -> 3 ELECTION, without heartbeats.")
    boolean messages;

    private final Counters counters = new Counters();

    static final class HttpAddressConverter implements ITypeConverter<InetSocketAddress> {
        @Override
        public InetSocketAddress convert(String text) {
            int colon = text.lastIndexOf(':');
            String port = text.substring(colon + 1);
            if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT || colon == 0) {
                throw new TypeConversionException("'" + text + "' is not an address like 8080 or 10.0.0.1:8080");
            }
            return colon < 0
                    ? new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port))
                    : new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
        }
    }

    /**
     * Adds the requested metrics, trace, message printing and event log to the builder of the election of node {@code
     * id}.
     */
    void configure(int id, ElectionBuilder builder) throws IOException {
        if (http != null) {
            builder.metrics(counters);
        }
        if (jfr) {
            builder.metrics(new JfrMetrics(id));
        }
        String file = "--trace: " + trace;
        try {
            List<Consumer<String>> readers = new ArrayList<>();
            if (trace != null) {
                readers.add(TraceLog.open(trace, TRACE_BYTES, TRACES_KEPT));
            }
            if (messages) {
                readers.add(new MessagePrinter(System.out).start());
            }
            readers.stream().reduce(Consumer::andThen).ifPresent(builder::trace);
            file = "--event-log: " + eventLog;
            if (eventLog != null) {
                builder.listener(EventLog.open(eventLog, id, LOG_BYTES, LOGS_KEPT));
            }
        } catch (IOException e) {
            throw new IOException(file + " cannot be written: " + e.getMessage(), e);
        }
    }

    /**
     * Starts the HTTP endpoint, if requested, before the node starts. The endpoint's address is passed to {@code
     * events} as a diagnostic event.
     */
    void startHttp(Election election, Consumer<ElectionEvent> events) throws IOException {
        if (http == null) {
            return;
        }
        if (http.isUnresolved()) {
            throw new IOException(
                    "--http: the host name '" + http.getHostString() + "' is unknown on this machine",
                    new UnknownHostException(http.getHostString()));
        }
        // The following properties of the JDK's HTTP server affect the whole process, so this command sets them and the
        // library does not. The time limits keep a client that sends nothing from occupying a thread.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "10");
        // With the JDK's default limit of 380 KiB for headers, many concurrent requests could fill a node's small heap.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqHeaderSize", "32768");
        // Without TCP_NODELAY, each response waits 40 ms for the acknowledgement of its header.
        System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
        InetSocketAddress address;
        try {
            address = ElectionHttp.start(election, counters, http).address();
        } catch (IOException e) {
            throw new IOException("--http: cannot listen on " + http + ": " + e.getMessage(), e);
        }
        String host = address.getAddress().getHostAddress();
        String url = "http://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + address.getPort() + "/";
        events.accept(new ElectionEvent(
                ElectionEvent.Kind.EXPLAIN,
                election.config().self(),
                0,
                false,
                "http",
                Explanation.of("http").with("address", url),
                System.nanoTime(),
                System.currentTimeMillis()));
    }
}
