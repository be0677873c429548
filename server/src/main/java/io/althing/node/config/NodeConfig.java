package io.althing.node.config;

import io.althing.client.WholePath;
import io.althing.http.Anonymous;
import io.althing.mlflow.TrustedSources;
import io.althing.node.process.ConfigException;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.security.OpenId;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * What {@code althing node --config} reads. Relative paths are relative to the file. The comments on the components here and in the nested records
 * are the text of docs/reference/node.md.
 *
 * @param node The node's name in {@code genesis.json}, or a name that the cluster has never had if the node joins later. A lower-case letter, then up
 *        to 62 lower-case letters, digits or dashes.
 * @param region The node's region; for a seed, the one in {@code genesis.json}. A lower-case letter, then up to 47 lower-case letters, digits or
 *        dashes.
 * @param genesis The cluster's {@code genesis.json}, which names the cluster, its first nodes (the seeds) and its first public keys.
 * @param data The node's own data directory, created if missing. {@code ~} and {@code $VARIABLE} are not expanded.
 * @param tokens The file with the digests of the initial tokens; mode 600. It is read again when it changes.
 * @param raft Replication.
 * @param api The HTTP API and the console.
 * @param audit The audit log's keys and storage.
 * @param transport How the node proves its identity to other nodes. Default: mutual TLS 1.3.
 * @param webhooks Receivers of events. Give every node the same list.
 * @param artifacts How the files of models are stored. Default: on the disk.
 */
public record NodeConfig(String node, String region,
        Path genesis, Path data,
        Path tokens, Raft raft,
        Api api, Audit audit, Optional<TransportConfig> transport,
        List<Hook> webhooks, Optional<Artifacts> artifacts) {
    /** @throws IllegalArgumentException if no region can have that name */
    public NodeConfig {
        var _ = new Region(region);
    }

    /** A node with artifacts on its disk. */
    public NodeConfig(String node, String region, Path genesis, Path data, Path tokens, Raft raft, Api api, Audit audit,
            Optional<TransportConfig> transport, List<Hook> webhooks) {
        this(node, region, genesis, data, tokens, raft, api, audit, transport, webhooks, Optional.empty());
    }

    /**
     * The files of models.
     *
     * @param maxBytes The largest file that this node takes as an upload. Copies from other nodes have no limit. Range: 1 or more. Default:
     *        4294967296 (4 GiB).
     * @param pricePerGibMonth The price of 1 GiB for a month in any currency, such as {@code 0.023}, for {@code althing artifact usage}.
     * @param s3 A bucket that holds this node's artifacts. Credentials are found as the AWS SDK finds them.
     */
    public record Artifacts(Optional<Long> maxBytes, Optional<BigDecimal> pricePerGibMonth, Optional<S3> s3) {
        /** Checks the numbers. */
        public Artifacts {
            if (maxBytes.orElse(1L) < 1) {
                throw new IllegalArgumentException("maxBytes must be 1 or more");
            }
            if (pricePerGibMonth.orElse(BigDecimal.ZERO).signum() < 0) {
                throw new IllegalArgumentException("pricePerGibMonth must be 0 or more");
            }
        }
    }

    /**
     * A bucket for artifacts.
     *
     * @param url {@code s3://BUCKET} or {@code s3://BUCKET/PREFIX}.
     * @param region The bucket's region, such as {@code eu-west-1}.
     * @param endpoint The address of another S3 server. Default: Amazon's.
     * @param cacheBytes How much of the bucket's content also stays on the disk. Range: 0 or more. Default: 10737418240 (10 GiB).
     */
    public record S3(String url, String region, Optional<URI> endpoint, Optional<Long> cacheBytes) {
        /** Checks the addresses and the number. */
        public S3 {
            if (!url.matches("s3://[^/\\s]+(/.*)?")) {
                throw new IllegalArgumentException("url names no bucket; write s3://BUCKET/PREFIX");
            }
            if (region.isBlank()) {
                throw new IllegalArgumentException("region is empty; name the bucket's, such as eu-west-1");
            }
            endpoint.ifPresent(server -> ConfigFile.requireAddress("endpoint", server));
            if (cacheBytes.orElse(0L) < 0) {
                throw new IllegalArgumentException("cacheBytes must be 0 or more");
            }
        }
    }

    public Artifacts storage() {
        return artifacts.orElseGet(() -> new Artifacts(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /**
     * Replication.
     *
     * @param listen {@code HOST:PORT} on which the node listens for other nodes.
     * @param dial Node names with {@code HOST:PORT}, for members that this node reaches at another address than their own, as through NAT or a relay.
     *        Name their APIs in {@code api.peers}.
     * @param timing The distance between the voters: up to 30, 100 or 250 ms. An election begins after 1 to 2 s, 2.5 to 4 s or 5 to 7.5 s without a
     *        leader. A connection may take 1, 2 or 3 s, and a request 5, 5 or 10 s. Default: {@code regional}.
     * @param advertise {@code HOST:PORT} at which the others reach a node that is not a seed. A seed's address is in {@code genesis.json}. Default:
     *        {@code raft.listen}.
     * @param join Members, each {@code NODE.REGION@HOST:PORT}, that a node which is not a seed asks before its first start. A majority of them must
     *        answer. Default: the seeds.
     * @param replaces The node that this one replaces. This node cosigns only after that one has been removed. {@code althing cluster replace} writes
     *        it.
     * @param lost Members for which an upgrade does not wait.
     */
    public record Raft(String listen, SortedMap<String, String> dial, Optional<Timing> timing,
            Optional<String> advertise, List<String> join, Optional<NodeId> replaces, List<NodeId> lost) {
        /** For a node that waits for every member in an upgrade. */
        public Raft(String listen, SortedMap<String, String> dial, Optional<Timing> timing, Optional<String> advertise,
                List<String> join, Optional<NodeId> replaces) {
            this(listen, dial, timing, advertise, join, replaces, List.of());
        }
    }

    /** How far apart the voters are. */
    public enum Timing {
        REGIONAL, CONTINENTAL, GLOBAL
    }

    /**
     * A receiver of events over HTTP.
     *
     * @param name A unique name of 1 to 64 lower-case letters, digits or dashes. The cluster records the receiver's progress under it.
     * @param url The receiver, {@code http} or {@code https}.
     * @param format What the receiver reads. Default: {@code cloudevents}.
     * @param events The kinds of events to send, such as {@code rollout-moved}. Only for {@code cloudevents} and {@code slack}. Default: depends on
     *        the format.
     * @param secret A file with the signing secret, integration key or bearer token; mode 600. {@code cloudevents} and {@code pagerduty} need one.
     * @param anywhere Allows an address in a private network or on this machine. Default: {@code false}.
     */
    public record Hook(String name, URI url,
            Optional<HookFormat> format, List<String> events, Optional<Path> secret, Optional<Boolean> anywhere) {
        private Hook beside(Path file) {
            return new Hook(name, url, format, events, secret.map(file::resolveSibling), anywhere);
        }
    }

    /** What a webhook's receiver reads. */
    public enum HookFormat {
        CLOUDEVENTS, SLACK, PAGERDUTY, ALERTMANAGER, OPENTELEMETRY
    }

    /**
     * The HTTP API.
     *
     * @param host The address to listen on.
     * @param port Use the port after that of {@code raft.listen}, where other nodes look for the API of a new member. Range: 0 to 65535.
     * @param peers The other nodes' APIs, for model files, cosignatures, comparing replicas and the console. The node also tells them to its agents.
     *        Delete an address when its node leaves, since it is still sent {@code api.token}.
     * @param token A file with the token that this node presents to those APIs; mode 600.
     * @param anonymous What callers without a token may read besides health and the API's description: no more, also {@code /audit/}, or everything,
     *        models included. They can change nothing. Default: {@code nothing}.
     * @param certificate Another certificate for the API, followed by its intermediates, in PEM. Default: the node's.
     * @param key That certificate's key. Give both or neither. Default: the node's.
     * @param certificateFor Whole host names for which {@code api.certificate} is presented; other callers get the node's certificate. It needs TLS
     *        in both {@code api} and {@code transport}. Default: every caller.
     * @param plaintext Serves plain HTTP, for a proxy that adds TLS. Nodes, agents and commands then need the proxy's address. Default:
     *        {@code false}.
     * @param openId An OpenID Connect provider whose tokens are accepted too. People in none of the groups may read.
     * @param loopback A port on 127.0.0.1 that also serves the API and the console over plain HTTP, for browsers or a proxy on this machine. Range: 0
     *        to 65535.
     * @param mlflowWebhooksAnywhere Allows webhooks that were made through MLflow's API to send into private networks or to this machine. Default:
     *        {@code false}.
     * @param mlflowTracking The MLflow tracking server that the node asks about logged models.
     * @param mlflowSources Hosts and folders outside Althing from which MLflow's clients may register versions.
     */
    public record Api(String host, int port,
            List<URI> peers, Optional<Path> token, Optional<Anonymous> anonymous, Optional<Path> certificate,
            Optional<Path> key, List<String> certificateFor,
            Optional<Boolean> plaintext, Optional<SignOn> openId, Optional<Integer> loopback,
            Optional<Boolean> mlflowWebhooksAnywhere, Optional<TrackingConfig> mlflowTracking,
            List<String> mlflowSources) {
        private static final Pattern HOST_NAME = Pattern
                .compile("(?![\\d.]+$)(?:(?!-)[\\p{Alnum}-]{1,63}(?<!-)(?:\\.(?!$)|$))+");

        /** @throws IllegalArgumentException if a port or an address is none, or the fields about the certificate do not fit together */
        public Api {
            ConfigFile.requireHost(host);
            ConfigFile.requirePort("port", port);
            loopback.ifPresent(own -> ConfigFile.requirePort("loopback", own));
            if (port != 0 && loopback.equals(Optional.of(port))) {
                throw new IllegalArgumentException("loopback needs a port of its own; " + port + " is the API's");
            }
            peers.forEach(peer -> ConfigFile.requireAddress("one of peers", peer));
            mlflowSources.forEach(TrustedSources::requirePlace);
            if (certificate.isPresent() != key.isPresent()) {
                throw new IllegalArgumentException("certificate and key go together; give both or neither");
            }
            if (!certificateFor.isEmpty() && (certificate.isEmpty() || plaintext.orElse(false))) {
                throw new IllegalArgumentException("certificateFor needs certificate and key, and no plaintext");
            }
            certificateFor.stream().filter(name -> !HOST_NAME.matcher(name).matches()).findFirst().ifPresent(name -> {
                throw new IllegalArgumentException("certificateFor takes whole host names, such as"
                        + " registry.example.com, and '" + name + "' is none");
            });
        }

        private Api beside(Path file) {
            return new Api(host, port, peers, token.map(file::resolveSibling), anonymous,
                    certificate.map(file::resolveSibling), key.map(file::resolveSibling), certificateFor, plaintext,
                    openId, loopback, mlflowWebhooksAnywhere, mlflowTracking.map(server -> server.beside(file)),
                    mlflowSources);
        }
    }

    /**
     * An identity provider (OpenID Connect).
     *
     * @param issuer The issuer of the tokens, such as {@code https://id.example.com/realms/town}.
     * @param audience The audience that tokens must name.
     * @param name The claim with a person's pseudonymous id. Default: {@code sub}.
     * @param groups The claim with a person's groups, with dots between levels, such as {@code realm_access.roles}. Default: {@code groups}.
     * @param operators Groups whose members are operators.
     * @param approvers Groups whose members are approvers.
     * @param admins Groups whose members are admins.
     */
    public record SignOn(URI issuer, String audience,
            Optional<String> name, Optional<String> groups, List<String> operators, List<String> approvers,
            List<String> admins) {
        /** @throws IllegalArgumentException if the issuer is no address, or the audience or a claim's name is empty */
        public SignOn {
            ConfigFile.requireAddress("issuer", issuer);
            if (audience.isBlank()) {
                throw new IllegalArgumentException("audience is empty; name the one that the provider's tokens have");
            }
            requireClaim("name", name);
            if (!operators.isEmpty() || !approvers.isEmpty() || !admins.isEmpty()) {
                requireClaim("groups", groups);
            }
        }

        private static void requireClaim(String field, Optional<String> claim) {
            if (claim.filter(String::isBlank).isPresent()) {
                throw new IllegalArgumentException(field + " is empty; name a claim, or leave the field out");
            }
        }

        /** An empty name would match a token that says "" for a person without groups. */
        private static List<String> named(List<String> groups) {
            return groups.stream().filter(group -> !group.isBlank()).toList();
        }

        public OpenId.Settings settings() {
            return new OpenId.Settings(issuer, audience, name, groups, Map.of(Actor.Role.OPERATOR, named(operators),
                    Actor.Role.APPROVER, named(approvers), Actor.Role.ADMIN, named(admins)));
        }
    }

    /**
     * The audit log's keys and storage.
     *
     * @param log The file with the log's private key; mode 600.
     * @param policies The directory with all versions of the trust policy. Default: {@code trust} beside {@code genesis.json}.
     * @param cosigner The file with the region's cosigning key; mode 600. Set it on one node of each region only.
     * @param witnesses Outside witnesses, which are shown every checkpoint.
     * @param cold A cold store for old entries. Set it on every node or on none. A node whose state lacks moved entries does not start without it.
     */
    public record Audit(Path log, Optional<Path> policies, Optional<Path> cosigner,
            List<Witness> witnesses, Optional<Cold> cold) {
        private Audit beside(Path file) {
            return new Audit(file.resolveSibling(log), policies.map(file::resolveSibling),
                    cosigner.map(file::resolveSibling), witnesses, cold.map(place -> place.beside(file)));
        }
    }

    /**
     * Where the oldest audit entries go.
     *
     * @param directory One directory for all nodes, or one that holds what any node has moved, since a snapshot leaves moved entries out.
     * @param keep At least so many of the newest entries stay in the node's state. Range: 0 or more.
     */
    public record Cold(Path directory, long keep) {
        /** Checks the number. */
        public Cold {
            if (keep < 0) {
                throw new IllegalArgumentException("keep must be 0 or more, not " + keep);
            }
        }

        /** Earlier builds took {@code link/..} for the directory of the link, and a store there has the only copy of its entries. */
        private Cold beside(Path file) {
            Path named = file.resolveSibling(directory);
            return new Cold(Files.isDirectory(named.normalize()) ? named.normalize() : WholePath.of(named), keep);
        }
    }

    /**
     * A witness of another operator.
     *
     * @param url The witness's address, without {@code /add-checkpoint}. A user and password in it are not sent.
     * @param vkey Its Ed25519 cosigning key, as {@code NAME+ID+BASE64}.
     */
    public record Witness(URI url, String vkey) {
        /** @throws IllegalArgumentException if the URL is no address */
        public Witness {
            ConfigFile.requireAddress("url", url);
        }
    }

    /** @throws ConfigException if the node is a seed of another region: it would vote for one region and answer for the other */
    public void requireRegion(Genesis cluster) throws ConfigException {
        for (Genesis.Member seed : cluster.seeds()) {
            if (seed.node().value().equals(node) && !seed.region().value().equals(region)) {
                throw new ConfigException("field 'region' is " + region + ", but " + genesis + " has node " + node
                        + " in " + seed.region() + "; correct 'region' or 'node'");
            }
        }
    }

    /** How it meets its peers. */
    public TransportConfig toPeers() {
        return transport.orElseGet(TransportConfig::standard);
    }

    /**
     * Reads a file.
     *
     * @throws ConfigException naming file, field and what is wrong
     */
    public static NodeConfig read(Path file) throws ConfigException {
        NodeConfig config = ConfigFile.read(file, NodeConfig.class);
        Path here = file.toAbsolutePath();
        if (config.audit.cold().isPresent()) {
            ConfigFile.requireColdStore(file, config.audit.cold().get().directory());
        }
        return new NodeConfig(config.node, config.region, here.resolveSibling(config.genesis),
                ConfigFile.data(file, config.data),
                here.resolveSibling(config.tokens), config.raft, config.api.beside(here), config.audit.beside(here),
                Optional.of(config.toPeers().beside(here)),
                config.webhooks.stream().map(hook -> hook.beside(here)).toList(), config.artifacts);
    }
}
