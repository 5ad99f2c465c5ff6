package dev.regente.election.observe;

import dev.regente.election.Election;
import dev.regente.election.ElectionNode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** The JMX view of a node with many elections. */
record NodeBean(ElectionNode node) implements ElectionNodeMXBean {
    private static final String NOT_OPEN = "not-open";

    @Override
    public String getCluster() {
        return node.config().cluster();
    }

    @Override
    public int getNode() {
        return node.config().self().number();
    }

    @Override
    public String[] getElections() {
        return findElectionNames(election -> true);
    }

    @Override
    public String[] getLeading() {
        return findElectionNames(Election::isLeader);
    }

    @Override
    public String[] getWithoutLeader() {
        return findElectionNames(election -> election.leadership().leader().isEmpty());
    }

    private String[] findElectionNames(Predicate<Election> which) {
        return node.elections().stream().filter(which).map(Election::name).toArray(String[]::new);
    }

    /** Returns warnings about the configuration. */
    @Override
    public String[] getAdvice() {
        return node.config().advice().toArray(String[]::new);
    }

    @Override
    public int leader(String election) {
        return node.find(election)
                .flatMap(each -> each.leadership().leader())
                .map(id -> id.number())
                .orElse(0);
    }

    @Override
    public long token(String election) {
        return node.find(election)
                .flatMap(Election::lead)
                .map(ElectionStatusFormatter::tokenOrZero)
                .orElse(0L);
    }

    @Override
    public String explain(String election) {
        return node.find(election).map(each -> each.explain().toString()).orElse(NOT_OPEN);
    }

    /** Transfers the leadership to the target node, and describes the result. */
    @Override
    public String handOff(String election, int target) {
        return node.find(election)
                .map(each -> ElectionJmx.handOff(each, target))
                .orElse(NOT_OPEN);
    }

    @Override
    public boolean stepDown(String election, long millis) {
        Optional<Election> found = node.find(election);
        found.ifPresent(each -> each.stepDown(Duration.ofMillis(millis)));
        return found.isPresent();
    }
}
