package dev.regente.election;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** A node that is used through JDK types only, so that a class loader can give it the library of a release. */
public final class ReleasedMember implements AutoCloseable, Supplier<String>, BiConsumer<Integer, String> {
    private final Election election;

    public ReleasedMember(int id, String peers, Path data) throws ElectionStartException {
        election = Election.builder("mixed")
                .node(id)
                .peers(peers)
                .heartbeat(Duration.ofMillis(50))
                .withoutWarmUp()
                .data(data)
                .build()
                .start();
    }

    /** Returns the voters that this node knows, and its state. */
    @Override
    public String get() {
        return election.control().members().keySet().stream()
                        .filter(each -> each.role().name().equals("VOTER"))
                        .map(each -> each.id().number())
                        .sorted()
                        .toList()
                + " " + election.explain();
    }

    /** Adds a node at this address, or removes it if there is none. */
    @Override
    public void accept(Integer id, String address) {
        try {
            if (address.isEmpty()) {
                election.members().remove(id, step -> {});
            } else {
                election.members().add(id, address, step -> {});
            }
        } catch (Members.RefusedException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        election.close();
    }
}
