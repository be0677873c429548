package io.althing.pool;

import io.althing.serving.gateway.GatewaySettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Comparator;
import java.util.Optional;

/** Where other agents can reach a gateway, if the configuration does not say. */
public final class OwnAddress {
    private OwnAddress() {}

    /**
     * The address at which it listens. Of all the machine's, the one by which it reaches its node; if that runs on this machine, the first that others
     * can use.
     */
    public static URI of(GatewaySettings.Address gateway, URI node) throws IOException {
        InetAddress bound = InetAddress.getByName(gateway.host());
        InetAddress own = bound.isAnyLocalAddress() ? towards(node).orElse(first()) : bound;
        try {
            return new URI(gateway.certificate().isPresent() ? "https" : "http", null,
                    InetAddress.getByAddress(own.getAddress()).getHostAddress(), gateway.port(), null, null, null);
        } catch (URISyntaxException e) {
            throw new IOException("the gateway's address is unknown; set gateway.advertise", e);
        }
    }

    /** Connecting a datagram socket chooses a route and sends nothing. */
    private static Optional<InetAddress> towards(URI node) {
        try (var socket = new DatagramSocket()) {
            socket.connect(InetAddress.getByName(node.getHost()), Math.max(1, node.getPort()));
            return Optional.of(socket.getLocalAddress()).filter(OwnAddress::usable);
        } catch (IOException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    private static InetAddress first() throws SocketException {
        return NetworkInterface.networkInterfaces().sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                .flatMap(NetworkInterface::inetAddresses).filter(OwnAddress::usable)
                .min(Comparator.comparing(address -> !(address instanceof Inet4Address)))
                .orElseGet(InetAddress::getLoopbackAddress);
    }

    private static boolean usable(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress();
    }
}
