package io.althing.raft.transport;

import com.alipay.sofa.jraft.option.RpcOptions;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Another client of a pair's server, with connections of its own. */
final class SecondClient implements AutoCloseable {
    private final WirePair pair;
    private final VertxTransport transport;
    private final TransportClient client;

    SecondClient(WirePair pair) {
        this.pair = pair;
        this.transport = new VertxTransport(
                VertxTransport.Config.plaintext(new DialMap.Target("127.0.0.1", pair.port()), new DialMap(Map.of())));
        this.client = (TransportClient) transport.newClient();
        client.init(new RpcOptions());
    }

    CompletableFuture<Object> call(Object request) {
        return WirePair.call(client, pair.peer(), request, WirePair.PATIENCE);
    }

    @Override
    public void close() {
        client.shutdown();
        transport.close();
    }
}
