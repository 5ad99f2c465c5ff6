package dev.regente.election.net;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the address at which other machines most likely reach this one. */
public final class AdvertisedAddressFinder {
    private AdvertisedAddressFinder() {}

    /**
     * Returns the address that this node tells other nodes to connect to. Normally that is the address on which the
     * node listens. If the node listens on a wildcard address such as 0.0.0.0, the result is the first usable address
     * among these: the address of the machine's host name, the addresses of its network interfaces, and 127.0.0.1.
     * Blocks while a name is resolved.
     *
     * @param bind where the node listens
     * @param port the port on which the node actually listens
     */
    public static Address find(Address bind, int port) {
        try {
            if (!bind.resolve()[0].isAnyLocalAddress()) {
                return new Address(bind.host(), port);
            }
            List<InetAddress> candidates = new ArrayList<>(List.of(InetAddress.getAllByName(findLocalHostAddress())));
            for (NetworkInterface each : NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList()) {
                if (each.isUp() && !each.isPointToPoint()) {
                    each.inetAddresses()
                            .sorted(Comparator.comparing(address -> !(address instanceof Inet4Address)))
                            .forEach(candidates::add);
                }
            }
            for (InetAddress address : candidates) {
                if (!address.isLoopbackAddress() && !address.isLinkLocalAddress() && Address.isSupported(address)) {
                    return new Address(address.getHostAddress(), port);
                }
            }
        } catch (IOException e) {
            // The machine has no network, so fall back to loopback.
        }
        return new Address("127.0.0.1", port);
    }

    private static String findLocalHostAddress() {
        try {
            return InetAddress.getLocalHost().getHostAddress();
        } catch (IOException e) {
            return "127.0.0.1";
        }
    }
}
