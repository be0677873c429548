package io.althing.serving.gateway;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.impl.http2.codec.Http1xUpgradeToH2CHandler;
import io.vertx.core.http.impl.tcp.Http1xOrH2CHandler;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.impl.transports.TransportInternal;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.spi.transport.Transport;
import java.util.Optional;

/**
 * The event loops of a gateway. Their servers ignore {@code Upgrade: h2c}, after which a proxy in front would pass on all further requests unchecked.
 * Vert.x can only turn that off together with HTTP/2 by prior knowledge, which gRPC needs, and shows a new connection early enough only to its transport.
 */
public final class EventLoops {
    private EventLoops() {}

    /** On the JDK's sockets: the connections to models' processes share these loops, and are of that kind. */
    public static Vertx start() {
        Transport transport = new NioTransport() {
            @Override
            public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap server) {
                super.configure(config, domainSocket, server.handler(new Accepted()));
            }
        };
        return Vertx.builder().with(new VertxOptions().setBlockedThreadCheckInterval(10_000))
                .withTransport(new TransportInternal("gateway", true, null, transport)).build();
    }

    private static final class Accepted extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object connection) {
            ((Channel) connection).pipeline().addFirst(new FirstBytes());
            context.fireChannelRead(connection);
        }
    }

    /** Passes on single bytes until Vert.x has chosen the protocol, so that no request is read before {@link NoUpgrade} is in place. */
    private static final class FirstBytes extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            var bytes = (ByteBuf) message;
            ChannelPipeline pipeline = context.pipeline();
            while (pipeline.get(Http1xOrH2CHandler.class) != null) {
                if (!bytes.isReadable()) {
                    bytes.release();
                    return;
                }
                context.fireChannelRead(bytes.readRetainedSlice(1));
            }
            Optional.ofNullable(pipeline.context(Http1xUpgradeToH2CHandler.class))
                    .ifPresent(upgrade -> pipeline.addBefore(upgrade.name(), null, new NoUpgrade()));
            pipeline.remove(this);
            context.fireChannelRead(bytes);
        }
    }

    /** Vert.x upgrades only at a connection's first request. */
    private static final class NoUpgrade extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest first) {
                first.headers().remove(HttpHeaderNames.UPGRADE);
                context.pipeline().remove(this);
            }
            context.fireChannelRead(message);
        }
    }
}
