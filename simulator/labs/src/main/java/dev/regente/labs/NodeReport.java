package dev.regente.labs;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.recording.MessageLabel;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.core.Trace;
import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Tells a student who leads. The node's threads only queue lines, so a slow terminal does not stop the node. */
final class NodeReport implements KernelSetup.Listener {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final int MAX_LINES = 10_000;

    private record Line(String text, boolean last) {}

    private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
    private final NodeId self;
    private final Words words;

    NodeReport(NodeId self, Words words) {
        this.self = self;
        this.words = words;
    }

    @Override
    public void published(Notice notice, long nanos) {
        if (notice instanceof ElectionNotice.Elected elected) {
            say(elected.token() == 0 ? "node-leads" : "node-leads-in", name(self), Long.toString(elected.token()));
        } else if (notice instanceof ElectionNotice.LeaderChanged changed && !self.equals(changed.leader())) {
            say(changed.leader() == null ? "node-no-leader" : "node-follows", name(self), name(changed.leader()));
        } else if (notice instanceof ElectionNotice.Suspected suspected) {
            say("node-suspects", name(self), name(suspected.peer()));
        } else if (notice instanceof ElectionNotice.Trusted trusted) {
            say("node-trusts", name(self), name(trusted.peer()));
        } else if (notice instanceof Sale.Recorded sale) {
            say("node-records", name(self), sale.id());
        } else if (notice instanceof SocketKernel.Connected link) {
            say(link.up() ? "node-connected" : "node-disconnected", name(link.peer()));
        } else if (notice instanceof SocketKernel.Passed passed) {
            show(passed);
        } else if (notice instanceof SocketKernel.Begun) {
            say("node-begins", name(self));
        } else if (notice instanceof SocketKernel.Failed failed) {
            stop(failed.reason());
        }
    }

    private void show(SocketKernel.Passed passed) {
        Object message = passed.message();
        String type = message instanceof CountedMessage counted
                ? counted.type()
                : message.getClass().getSimpleName();
        boolean isLiveness =
                message instanceof CountedMessage counted && counted.purpose() == CountedMessage.Purpose.LIVENESS;
        if (!isLiveness && !MessageLabel.isRoutine(type)) {
            add(
                    name(passed.from()) + " -> " + name(passed.to()) + " "
                            + MessageLabel.of(type, Trace.content(type, message)),
                    false);
        }
    }

    private static String name(NodeId node) {
        return node == null ? "" : Integer.toString(node.number());
    }

    @Override
    public void explained(Explanation explanation, long nanos) {
        if (explanation.key().equals("prints") && !explanation.details().isEmpty()) {
            add(explanation.details().get(0).value(), false);
        } else if (explanation.key().equals("unknown-message")) {
            add(explanation.toString(), false);
        }
    }

    void say(String sentence, Object... values) {
        add(words.say(sentence, values), false);
    }

    /** Ends the report, because the node has failed. */
    void stop(String reason) {
        add(words.say("node-stops", name(self), words.reason(reason)), true);
    }

    private void add(String text, boolean last) {
        if (last || lines.size() < MAX_LINES) {
            // the text may come from another machine
            String printable = text.replaceAll("\\p{Cc}", " ");
            lines.add(new Line(TIME.format(LocalTime.now(ZoneId.systemDefault())) + "  " + printable, last));
        }
    }

    /** Prints lines until the node fails. */
    void print(PrintWriter out) throws InterruptedException {
        Line line;
        do {
            line = lines.take();
            out.println(line.text());
            out.flush();
        } while (!line.last());
    }
}
