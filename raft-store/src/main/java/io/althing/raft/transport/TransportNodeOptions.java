package io.althing.raft.transport;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import java.util.function.UnaryOperator;

/** JRaft's node options, carrying the node's transport to where JRaft asks for an RPC client. */
public final class TransportNodeOptions extends NodeOptions {
    private final RaftTransport transport;
    private UnaryOperator<RpcClient> wrap = UnaryOperator.identity();

    public TransportNodeOptions(RaftTransport transport) {
        this.transport = transport;
    }

    /** JRaft gets its clients through this function; to be set before the node starts. */
    public void wrapClients(UnaryOperator<RpcClient> how) {
        wrap = how;
    }

    RpcClient newClient() {
        return wrap.apply(transport.newClient());
    }
}
