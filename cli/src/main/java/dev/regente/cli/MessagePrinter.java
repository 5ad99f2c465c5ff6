package dev.regente.cli;

import dev.regente.election.protocol.MessageLabel;
import java.io.PrintStream;
import java.time.Instant;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints the election messages that a node sends and receives, like {@code 2 -> 3 ELECTION}, without heartbeats and
 * acknowledgements. It finds the messages in the lines of the node's trace. The node's event loop only adds these lines
 * to a queue, and a background thread prints them. If the queue is full, further lines are dropped and counted.
 */
final class MessagePrinter implements Consumer<String> {
    static final int MAX_QUEUED = 4_096;

    // The trace is parsed with regular expressions, because the launcher puts no JSON library on a node's class path.
    private static final Pattern SELF = Pattern.compile("\"node\":([0-9]+)");
    private static final Pattern MESSAGE =
            Pattern.compile("\\{\"type\":\"([^\"]+)\",\"text\":\"((?:[^\"\\\\]++|\\\\.)*+)\",\"(from|to)\":([0-9]+)");

    private record Line(Instant time, String json) {}

    private final BlockingQueue<Line> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private final AtomicLong dropped = new AtomicLong();
    private final PrintStream out;

    MessagePrinter(PrintStream out) {
        this.out = out;
    }

    /** Starts the thread that prints, and returns this object. */
    MessagePrinter start() {
        Thread printer = new Thread(this::printUntilInterrupted, "regente-messages");
        printer.setDaemon(true);
        printer.start();
        return this;
    }

    @Override
    public void accept(String traceLine) {
        if (findMessages(traceLine).findAny().isPresent() && !queue.offer(new Line(Instant.now(), traceLine))) {
            dropped.incrementAndGet();
        }
    }

    private static Stream<MatchResult> findMessages(String traceLine) {
        return MESSAGE.matcher(traceLine).results().filter(message -> !MessageLabel.isRoutine(message.group(1)));
    }

    private void printUntilInterrupted() {
        try {
            while (true) {
                printNext();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the next trace event, and prints the messages that the node received and sent in that event. */
    void printNext() throws InterruptedException {
        Line line = queue.take();
        String self = SELF.matcher(line.json())
                .results()
                .findFirst()
                .map(node -> node.group(1))
                .orElse("?");
        findMessages(line.json()).forEach(message -> {
            String peer = message.group(4);
            String way = message.group(3).equals("from") ? peer + " -> " + self : self + " -> " + peer;
            out.println(EventPrinter.CLOCK.format(line.time()) + " " + way + " "
                    + MessageLabel.of(message.group(1), message.group(2)));
        });
        long lost = queue.isEmpty() ? dropped.getAndSet(0) : 0;
        if (lost > 0) {
            out.println("the messages of " + lost + " events were not printed, because the output was too slow");
        }
        out.flush();
    }
}
