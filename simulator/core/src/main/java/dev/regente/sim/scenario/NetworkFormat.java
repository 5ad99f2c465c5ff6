package dev.regente.sim.scenario;

import dev.regente.sim.core.Conditions.Network;
import dev.regente.sim.core.Latency;
import dev.regente.sim.core.Regions;
import dev.regente.sim.core.Topology;
import java.util.List;

/** The format of {@code network}: latencies, links and regions. */
final class NetworkFormat {
    private static final String REGION = "[A-Za-z][A-Za-z0-9_]*(?:-[A-Za-z0-9_]+)*";
    private static final Form<String> REGION_NAME = Form.text(
            "eu", REGION, "\"{}\" is not a valid region name; use letters, digits and single hyphens, like eu-west-1");
    private static final Form<List<Regions.Region>> REGIONS = Form.entries(
            REGION_NAME, Forms.ID.oneOrMore(), Regions.Region::new, Regions.Region::name, Regions.Region::nodes);

    /** Two regions, and the latency between them. */
    private static final Form<List<Regions.Route>> BETWEEN = Form.entries(
            Form.text(
                    "eu--us",
                    REGION + " *(?:--|->) *" + REGION,
                    "\"{}\" is not a pair of regions; write eu--us or, for one direction, eu->us"),
            Forms.LATENCY,
            NetworkFormat::route,
            route -> route.from() + (route.bothWays() ? "--" : "->") + route.to(),
            Regions.Route::latency);

    private static final Form<Topology.Link> LINK = Form.of(
            "1--2",
            NetworkFormat::link,
            link -> link.one().number() + "--" + link.other().number(),
            "{'type': 'string', 'pattern': '^[0-9]+ *-- *[0-9]+$'}");
    private static final Form<Topology> TOPOLOGY = new Block<Topology>(
                    "topology",
                    values -> topology(values.next(), values.next()),
                    List.of(
                            Key.optional(
                                    "random",
                                    Form.number("random", 1, 10_000),
                                    null,
                                    it -> it instanceof Topology.Random random ? random.degree() : null),
                            Key.optional(
                                    "links",
                                    LINK.list().orFile(Forms.TEXT, (files, name) -> files.links(name)),
                                    null,
                                    it -> it instanceof Topology.Links some ? some.links() : null)))
            .inBraces()
            .or("torus", new Topology.Torus())
            .or("complete", new Topology.Complete())
            .orSay("topology must be complete, torus, { random: 4 } with the average number of neighbours, or"
                    + " { links: [1--2, 2--3] }; not \"{}\"");

    static final Block<Network> NETWORK = new Block<>(
            "network",
            v -> new Network(
                    v.next(),
                    v.next(),
                    v.next(),
                    v.next(),
                    v.next(),
                    v.next(),
                    v.next(),
                    v.next(),
                    new Regions(v.next(), v.next()),
                    v.next(),
                    v.next()),
            List.of(
                    Key.of("latency", Forms.LATENCY, Network.CALM, Network::latency),
                    Key.of("loss", Forms.PROBABILITY, Network.CALM, Network::lossPpm),
                    Key.of("duplicate", Forms.PROBABILITY, Network.CALM, Network::duplicatePpm),
                    Key.of("straggle", Forms.PROBABILITY, Network.CALM, Network::stragglePpm),
                    Key.of("straggler", Forms.DURATION, Network.CALM, Network::stragglerNanos),
                    Key.of("reorder", Forms.YES_OR_NO, Network.CALM, Network::reorder),
                    Key.optional("corrupt", Forms.PROBABILITY, 0, Network::corruptPpm),
                    Key.optional("topology", TOPOLOGY, new Topology.Complete(), Network::topology),
                    Key.optional(
                            "regions", REGIONS, List.of(), it -> it.regions().regions()),
                    Key.optional(
                            "between", BETWEEN, List.of(), it -> it.regions().latencies()),
                    Key.optional("close-overtakes", Forms.YES_OR_NO, false, Network::closeOvertakes),
                    Key.optional("announce-connections", Forms.YES_OR_NO, false, Network::announcesConnections)));

    private NetworkFormat() {}

    private static Regions.Route route(String pair, Latency latency) {
        String[] ends = pair.split(" *(--|->) *");
        return new Regions.Route(ends[0], ends[1], pair.contains("--"), latency);
    }

    private static Topology.Link link(String text) {
        LinkPattern link = LinkPattern.parse(text);
        if (!link.bothWays() || link.named().size() < 2) {
            throw new IllegalArgumentException("\"" + text
                    + "\" is not a valid link in a topology; write a two-way link between two nodes, like 1--2");
        }
        return new Topology.Link(link.from(), link.to());
    }

    private static Topology topology(Integer degree, List<Topology.Link> links) {
        if ((degree == null) == (links == null)) {
            throw new IllegalArgumentException(
                    "a topology in braces must be either { random: 4 } or { links: [1--2, 2--3] }");
        }
        return links == null ? new Topology.Random(degree) : new Topology.Links(links);
    }
}
