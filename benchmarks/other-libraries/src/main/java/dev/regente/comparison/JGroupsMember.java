package dev.regente.comparison;

import java.net.InetAddress;
import org.jgroups.JChannel;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.UUID;

/**
 * A benchmark node that joins a JGroups cluster. It uses the TCP stack that JGroups ships, with the same timeouts as
 * the other libraries in the comparison. The first member of the view (JGroups' member list) is the coordinator, which
 * counts as the leader. A member that is suspected of having failed has one heartbeat interval to respond before
 * JGroups removes it from the view.
 */
public final class JGroupsMember {
    private static final int JOIN_MILLIS = 500;

    private JGroupsMember() {}

    /** Runs the member. It takes the arguments described in {@link BenchmarkNode}. */
    public static void main(String[] args) throws Exception {
        BenchmarkNode self = BenchmarkNode.of(args);
        System.setProperty("jgroups.bind_addr", "127.0.0.1");
        System.setProperty(
                "jgroups.tcpping.initial_hosts",
                String.join(
                        ",",
                        self.addresses().stream()
                                .map(address -> address.replace(":", "[") + "]")
                                .toList()));
        JChannel channel = new JChannel("tcp.xml");
        ProtocolStack stack = channel.getProtocolStack();
        TP transport = stack.getTransport();
        transport.setBindAddress(InetAddress.getLoopbackAddress());
        transport.setBindPort(self.port());
        transport.setPortRange(0);
        FD_ALL3 detector = stack.findProtocol(FD_ALL3.class);
        detector.setInterval(self.heartbeatMillis());
        detector.setTimeout(self.timeoutMillis());
        VERIFY_SUSPECT2 verification = stack.findProtocol(VERIFY_SUSPECT2.class);
        verification.setTimeout(self.heartbeatMillis());
        GMS membership = stack.findProtocol(GMS.class);
        membership.setJoinTimeout(JOIN_MILLIS);
        // A view contains only addresses, so the node id is encoded in the address.
        long start = System.nanoTime();
        channel.addAddressGenerator(() -> new UUID(start, self.id()));
        channel.setReceiver(new Receiver() {
            @Override
            public void viewAccepted(View view) {
                self.reportLeader((int) ((UUID) view.getCoord()).getLeastSignificantBits());
            }
        });
        channel.connect("comparison");
        BenchmarkNode.blockUntilExit(channel::close);
    }
}
