package dev.regente.kit;

import dev.regente.election.confirmation.ElectionKernel;
import dev.regente.election.kernel.NodeId;
import dev.regente.sim.core.Checker;
import dev.regente.sim.core.Occurrence;
import dev.regente.sim.core.World;
import dev.regente.sim.election.StabilityChecks;
import dev.regente.sim.property.LeaderView;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Set;

/**
 * Runs the {@link StabilityChecks}, and recognises a known defect of {@code docs/limits.md}: a leader with a lease of many timeouts is
 * cut off while it takes a new token, and uses up a term per timeout. If one of these terms breaks {@code terms-bounded}, that is only a
 * finding. So the run goes on, and all other checks judge it to its end.
 */
final class IsolatedRenewals implements Checker {
    static final String DEFECT = Excuses.KNOWN_DEFECT + "an isolated leader uses up a term per timeout";
    private static final int MANY_TIMEOUTS = 10;

    private final Checker stability;
    private final long timeoutNanos;

    private long highestTerm;
    private long lastRaiseNanos;
    /** The token whose isolated holder has raised the highest term last, or 0. */
    private long token;
    /** How many terms that leader has taken in a row, each a timeout or more after the one before. */
    private int series;

    IsolatedRenewals(Checker stability, long timeoutNanos) {
        this.stability = stability;
        this.timeoutNanos = timeoutNanos;
    }

    @Override
    public void after(Occurrence occurrence, World world) {
        NodeId node = occurrence.node();
        if (LeaderView.PART.equals(occurrence.part())
                && world.incarnation(node) > 0
                && world.kernel(node, LeaderView.PART) instanceof ElectionKernel kernel
                && kernel.termRecord().promisedTerm() > highestTerm) {
            countTerm(node, kernel, world);
        }
        stability.after(occurrence, series < MANY_TIMEOUTS ? world : excuseTerms(world));
    }

    private void countTerm(NodeId node, ElectionKernel kernel, World world) {
        long term = kernel.termRecord().promisedTerm();
        long now = world.localNanos(node, world.now());
        long isolatedToken = kernel.isLeader(now) && isCutOff(node, kernel, world) ? kernel.token() : 0;
        boolean goesOn = isolatedToken > 0
                && isolatedToken == token
                && term == highestTerm + 1
                && now - lastRaiseNanos >= timeoutNanos * 9 / 10;
        series = goesOn ? series + 1 : 0;
        token = isolatedToken;
        highestTerm = term;
        lastRaiseNanos = now;
    }

    private static boolean isCutOff(NodeId node, ElectionKernel kernel, World world) {
        Collection<NodeId> voters = kernel.configuration() == null
                ? kernel.roster().voters()
                : kernel.configuration().voters();
        long reached = voters.stream()
                .filter(voter -> voter.equals(node)
                        || (world.isUp(voter) && !world.isPaused(voter) && world.connected(node, voter)))
                .count();
        return 2 * reached <= voters.size();
    }

    /** Only a new highest term breaks {@code terms-bounded}, and any that is not part of the series has ended it. */
    private static World excuseTerms(World world) {
        InvocationHandler excusing = (proxy, method, arguments) -> {
            if (method.getName().equals("violation") && arguments[0].equals("terms-bounded")) {
                world.finding("terms-bounded", (NodeId) arguments[1], DEFECT);
                return null;
            }
            return method.invoke(world, arguments);
        };
        return (World) Proxy.newProxyInstance(World.class.getClassLoader(), new Class<?>[] {World.class}, excusing);
    }

    @Override
    public void atEnd(World world) {
        stability.atEnd(world);
    }

    @Override
    public Set<String> checkedProperties() {
        return stability.checkedProperties();
    }
}
