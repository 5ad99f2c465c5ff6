package dev.regente.election.observe;

import dev.regente.election.Election;
import dev.regente.election.Lead;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.election.protocol.JsonLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Formats the state of elections for {@link ElectionHttp}. */
final class ElectionStatusFormatter {
    private static final double MILLIS = 1e3;

    private ElectionStatusFormatter() {}

    /** Returns the fencing token of a leadership, or 0 if the safety level has no tokens. */
    static long tokenOrZero(Lead lead) {
        return lead.hasToken() ? lead.token() : 0;
    }

    static String formatLeaderJson(Election election) {
        Leadership known = election.leadership();
        return startObject(election)
                .with("node", election.config().self().number())
                .with("leader", known.leader().map(NodeId::number).orElse(null))
                .with("term", known.term())
                .with("isLeader", known.self())
                .with("token", known.self() && known.term() > 0 ? known.term() : null)
                .with("hearsay", known.hearsay())
                .with("since", known.leader().isPresent() ? known.since() : null)
                .with("name", election.config().instanceName())
                .with(
                        "leaderName",
                        known.leader().map(election.instanceNames()::get).orElse(null))
                .toString();
    }

    /** Creates a JSON object that contains the name of the election, or an empty object if the election has no name. */
    private static JsonLine startObject(Election election) {
        JsonLine line = new JsonLine();
        return election.name().isEmpty() ? line : line.with("election", election.name());
    }

    static String formatExplainJson(Election election) {
        Explanation state = election.explain();
        JsonLine details = new JsonLine();
        state.details().forEach(detail -> details.withWholeText(detail.name(), detail.value()));
        return startObject(election)
                .with("key", state.key())
                .with("details", details)
                .withWholeText("text", state.toString())
                .withWholeText("sentence", state.toSentence())
                .toString();
    }

    static void writeGauges(List<Election> all, PrometheusText text) {
        // Read each leadership only once, so that the page is consistent.
        Map<Election, Leadership> known = new HashMap<>();
        all.forEach(election -> known.put(election, election.leadership()));
        Map<String, Integer> leaders = mapByElection(
                all, it -> known.get(it).leader().map(NodeId::number).orElse(0));
        text.writeGauge(
                "regente_is_leader",
                "1 if this node leads.",
                mapByElection(all, it -> known.get(it).self() ? 1 : 0));
        text.writeGauge("regente_leader_node", "The number of the known leader, 0 if none.", leaders);
        text.writeGauge(
                "regente_term",
                "The term of the known leader, 0 if none.",
                mapByElection(all, it -> known.get(it).term()));
        text.writeGauge(
                "regente_mute",
                "1 if this node should vote but cannot, for example because its data directory is new, was restored"
                        + " from a copy, does not respond or was deleted.",
                mapByElection(all, it -> it.whyMute().isPresent() ? 1 : 0));
        text.writeGauge(
                "regente_reachable_voters",
                "The voters to which this node is connected, itself included. Only with a majority.",
                mapByElection(
                        all.stream()
                                .filter(it -> it.control().reachableVoters().isPresent())
                                .toList(),
                        it -> it.control().reachableVoters().orElse(0)));
        text.writeGauge(
                "regente_foreign_nodes",
                "Reachable nodes of a second cluster of this name. Above 0 means a split brain.",
                mapByElection(all, it -> it.control().foreignNodes().size()));
        text.writeGauge(
                "regente_lead_remaining_seconds",
                "Time until the leadership of this node ends, unless its lease is renewed.",
                mapByElection(
                        all,
                        it -> it.lead()
                                .map(lead -> lead.remaining().toMillis() / MILLIS)
                                .orElse(0.0)));
        all.stream().findFirst().ifPresent(any -> {
            writeClockGauge(any, text);
            writeCertificateGauge(any, text);
        });
    }

    /** Writes the expiry time of the node's certificate. The gauge has no value if the node has no certificate. */
    private static void writeCertificateGauge(Election election, PrometheusText text) {
        text.writeGauge(
                "regente_node_certificate_expiry_seconds",
                "The earliest expiry time in this node's TLS certificate chain, in seconds since 1970. Only with TLS.",
                election.control()
                        .certificateEnd()
                        .map(end -> Map.of("", end.getEpochSecond()))
                        .orElse(Map.of()));
    }

    /** Writes the clock offsets that this node has measured, which are the same for all of its elections. */
    private static void writeClockGauge(Election election, PrometheusText text) {
        Map<String, Double> offsets = new TreeMap<>();
        election.clocks().offsets().forEach((node, offset) -> offsets.put(node.toString(), offset.toMillis() / MILLIS));
        text.writeGauge(
                "regente_clock_offset_seconds",
                "How far the wall clock of a node is ahead of the cluster's time, or of this node's if "
                        + "that is unknown.",
                "clock",
                offsets);
    }

    private static <N extends Number> Map<String, N> mapByElection(List<Election> all, Function<Election, N> value) {
        Map<String, N> values = new TreeMap<>();
        all.forEach(election -> values.put(election.name(), value.apply(election)));
        return values;
    }
}
