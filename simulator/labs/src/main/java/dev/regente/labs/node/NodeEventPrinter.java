package dev.regente.labs.node;

import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Notice;
import dev.regente.election.protocol.ElectionNotice;
import dev.regente.election.protocol.MessageLabel;
import dev.regente.election.protocol.TerminalText;
import dev.regente.election.runtime.KernelSetup;
import dev.regente.labs.text.LocalizedTexts;
import dev.regente.sim.algorithm.paper.CountedMessage;
import dev.regente.sim.algorithm.paper.Sale;
import dev.regente.sim.core.Trace;
import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Prints the events of a node that runs a student's solution over TCP, such as leader changes. The node's threads only
 * enqueue lines, so a slow terminal cannot block the node.
 */
public final class NodeEventPrinter implements KernelSetup.Listener {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final int MAX_LINES = 10_000;

    /** Which messages get a line of their own. The totals have all. */
    public enum ShownMessages {
        NONE,
        WITHOUT_HEARTBEATS,
        ALL
    }

    private record Line(String text, boolean last) {}

    private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
    private final NodeId self;
    private final LocalizedTexts texts;

    private final LabPeers peers;
    private final ShownMessages shown;
    private final MessageTotals sent = new MessageTotals();
    private final MessageTotals received = new MessageTotals();
    private boolean totalsPrinted;

    public NodeEventPrinter(LabPeers peers, ShownMessages shown, LocalizedTexts texts) {
        this.self = peers.self();
        this.peers = peers;
        this.shown = shown;
        this.texts = texts;
    }

    /** Prints a notice, such as a change of leader. */
    @Override
    public void onNotice(Notice notice, long nanos) {
        if (notice instanceof ElectionNotice.Elected elected) {
            enqueueLocalizedLine(
                    elected.token() == 0 ? "node-leads" : "node-leads-in",
                    formatId(self),
                    Long.toString(elected.token()));
        } else if (notice instanceof ElectionNotice.LeaderChanged changed && !self.equals(changed.leader())) {
            enqueueLocalizedLine(
                    changed.leader() == null ? "node-no-leader" : "node-follows",
                    formatId(self),
                    formatId(changed.leader()));
        } else if (notice instanceof ElectionNotice.Suspected suspected) {
            enqueueLocalizedLine("node-suspects", formatId(self), formatId(suspected.peer()));
        } else if (notice instanceof ElectionNotice.Trusted trusted) {
            enqueueLocalizedLine("node-trusts", formatId(self), formatId(trusted.peer()));
        } else if (notice instanceof Sale.Recorded sale) {
            enqueueLocalizedLine("node-records", formatId(self), sale.id());
        } else if (notice instanceof RealNodeKernelAdapter.Connected link) {
            enqueueLocalizedLine(link.up() ? "node-connected" : "node-disconnected", formatId(link.peer()));
        } else if (notice instanceof RealNodeKernelAdapter.MessageSeen passed) {
            reportMessage(passed);
        } else if (notice instanceof RealNodeKernelAdapter.KernelStarted) {
            enqueueLocalizedLine("node-begins", formatId(self));
        } else if (notice instanceof RealNodeKernelAdapter.Failed failed) {
            enqueueFailureLine(failed.reason());
        }
    }

    /** Counts a message that the node has sent or received, and enqueues a line if it is shown. */
    private void reportMessage(RealNodeKernelAdapter.MessageSeen passed) {
        Object message = passed.message();
        String type = StudentMessageCodec.typeOf(message);
        (passed.from().equals(self) ? sent : received).count(type);
        boolean isLiveness =
                message instanceof CountedMessage counted && counted.purpose() == CountedMessage.Purpose.LIVENESS;
        if (shown == ShownMessages.ALL
                || (shown == ShownMessages.WITHOUT_HEARTBEATS && !isLiveness && !MessageLabel.isHeartbeat(type))) {
            String text = Trace.content(type, message);
            if (peers.countsFromZero()) {
                text = peers.labels().relabelText(MessageLabel.omitPlainNumbers(type, text));
            }
            enqueue(
                    formatId(passed.from()) + " -> " + formatId(passed.to()) + " " + MessageLabel.of(type, text),
                    false);
        }
    }

    private String formatId(NodeId node) {
        return node == null ? "" : Integer.toString(peers.labels().labelOf(node));
    }

    /**
     * Prints an explanation (a diagnostic message of the node) if it holds console output of the student's code or
     * reports an unknown message. Ignores all other explanations.
     */
    @Override
    public void onExplanation(Explanation explanation, long nanos) {
        if (explanation.key().equals("prints") && !explanation.details().isEmpty()) {
            enqueue(explanation.details().get(0).value(), false);
        } else if (explanation.key().equals("unknown-message")) {
            enqueue(peers.labels().relabelText(explanation.toString()), false);
        }
    }

    /** Enqueues the localized message with the given key, with its placeholders filled in. */
    public void enqueueLocalizedLine(String sentence, Object... values) {
        enqueue(texts.format(sentence, values), false);
    }

    /**
     * Enqueues the line that says why the node has failed. {@link #printUntilStopped} returns after printing this line.
     */
    public void enqueueFailureLine(String reason) {
        enqueue(
                texts.format(
                        "node-stops",
                        formatId(self),
                        texts.translate(peers.labels().relabelText(reason))),
                true);
    }

    private void enqueue(String text, boolean last) {
        if (last || lines.size() < MAX_LINES) {
            lines.add(createLine(text, last));
        }
    }

    private static Line createLine(String text, boolean last) {
        // The text may come from another machine, so control characters are replaced.
        String printable = TerminalText.replaceUnsafe(text, " ");
        return new Line(TIME.format(LocalTime.now(ZoneId.systemDefault())) + "  " + printable, last);
    }

    /** Prints the queued lines, and blocks until the node fails. */
    public void printUntilStopped(PrintWriter out) throws InterruptedException {
        Line line;
        do {
            line = lines.take();
            print(line, out);
        } while (!line.last());
    }

    /** Prints the lines that are still queued, and then the message totals. Nothing is printed after that. */
    public synchronized void printTotals(PrintWriter out) {
        List<Line> rest = new ArrayList<>();
        lines.drainTo(rest);
        rest.add(createLine(texts.format("node-totals", formatId(self), sent.describe(), received.describe()), true));
        rest.forEach(line -> print(line, out));
        totalsPrinted = true;
    }

    private synchronized void print(Line line, PrintWriter out) {
        if (!totalsPrinted) {
            out.println(line.text());
            out.flush();
        }
    }
}
