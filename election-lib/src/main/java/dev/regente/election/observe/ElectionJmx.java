package dev.regente.election.observe;

import dev.regente.election.Election;
import dev.regente.election.ElectionConfig;
import dev.regente.election.ElectionNode;
import dev.regente.election.HandOffResult;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Registers elections with the JVM's MBean server. Needs the module {@code java.management}.
 *
 * <ul>
 *   <li>an election on a node of its own: {@code dev.regente:type=Election,cluster="orders",node=1}, an {@link
 *       ElectionMXBean}
 *   <li>one of a node's many elections: the same name with {@code ,election="duty-17"}
 *   <li>a node with many elections, covering all that are open on it: {@code
 *     dev.regente:type=ElectionNode,cluster="orders",node=1}, an {@link ElectionNodeMXBean}
 * </ul>
 */
public final class ElectionJmx implements AutoCloseable {
    private static final long HAND_OFF_SECONDS = 10;

    private final ObjectName name;

    private ElectionJmx(ObjectName name) {
        this.name = name;
    }

    /**
     * Registers a started election; closing the result unregisters it.
     *
     * @throws IllegalStateException if an election of this name is registered, or the server refuses it
     */
    public static ElectionJmx register(Election election) {
        String which = election.name().isEmpty() ? "" : ",election=" + ObjectName.quote(election.name());
        return register("Election", election.config(), which, new ElectionBean(election));
    }

    /**
     * Registers a started node with many elections, including those that are opened later; closing the result
     * unregisters it.
     *
     * @throws IllegalStateException if a node of this name is registered, or the server refuses it
     */
    public static ElectionJmx register(ElectionNode node) {
        return register("ElectionNode", node.config(), "", new NodeBean(node));
    }

    private static ElectionJmx register(String type, ElectionConfig config, String which, Object bean) {
        try {
            ObjectName name = new ObjectName("dev.regente:type=" + type + ",cluster="
                    + ObjectName.quote(config.cluster()) + ",node="
                    + config.self().number() + which);
            server().registerMBean(bean, name);
            return new ElectionJmx(name);
        } catch (JMException e) {
            throw new IllegalStateException("cannot register this election with JMX: " + e.getMessage(), e);
        }
    }

    private static MBeanServer server() {
        return ManagementFactory.getPlatformMBeanServer();
    }

    /** Returns the name under which the election is registered. */
    public String name() {
        return name.getCanonicalName();
    }

    /** Transfers the leadership, waits for the result and describes it. */
    static String handOff(Election election, int target) {
        try {
            HandOffResult result = election.handOff(target).get(HAND_OFF_SECONDS, TimeUnit.SECONDS);
            return (result.done() ? "done" : "not done: " + result.reason())
                    + (result.target() == null ? "" : ", target " + result.target());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        } catch (ExecutionException | TimeoutException e) {
            return "the election did not confirm the transfer within " + HAND_OFF_SECONDS + " s";
        }
    }

    /** Removes the registration from the MBean server. */
    @Override
    public void close() {
        try {
            if (server().isRegistered(name)) {
                server().unregisterMBean(name);
            }
        } catch (JMException e) {
            throw new IllegalStateException("cannot unregister this election from JMX: " + e.getMessage(), e);
        }
    }
}
