package dev.regente.kit;

import dev.regente.election.Election;
import dev.regente.election.ElectionBuilder;
import dev.regente.election.ElectionStartException;
import dev.regente.election.Leadership;
import dev.regente.election.kernel.Explanation;
import dev.regente.election.kernel.NodeId;
import dev.regente.support.Cluster;
import dev.regente.support.NodeView;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A {@link Cluster} of elections whose links go through a {@link FaultyNetwork}. */
final class ProxiedCluster extends Cluster<Election> {

    private final FaultyNetwork network;
    private final BiConsumer<Integer, ElectionBuilder> settings;

    /** The settings get the number of each node, and must say where it keeps its votes. The caller closes the network. */
    ProxiedCluster(FaultyNetwork network, int size, BiConsumer<Integer, ElectionBuilder> settings) {
        super(size);
        this.network = network;
        this.settings = settings;
    }

    @Override
    protected Election launch(int id) throws ElectionStartException {
        ElectionBuilder node = Election.builder("proxied")
                .node(id)
                .peers(network.peers(id))
                .heartbeat(times().heartbeat())
                .timeout(times().timeout())
                .lease(times().lease())
                .withoutWarmUp();
        settings.accept(id, node);
        return node.build().start();
    }

    @Override
    protected NodeView view(int id, Election node) {
        Explanation state = node.explain();
        Leadership known = node.leadership();
        return new NodeView(
                id,
                known.leader().map(NodeId::number).orElse(0),
                known.term(),
                node.isLeader(),
                state.detail(Explanation.NON_VOTING).isEmpty(),
                peer -> state.detail("n" + peer).equals(Optional.of("connected")),
                state);
    }
}
