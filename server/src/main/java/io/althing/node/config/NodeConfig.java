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
 * What {@code althing node --config} reads. Relative paths are relative to the file.
 *
 * @param node its name in the genesis file, or a new one if it joins later
 * @param region where it stands
 * @param genesis the genesis file
 * @param data this node's own directory
 * @param tokens the file with the digests of the tokens it accepts, for its owner only
 * @param audit how it signs the audit log
 * @param transport how it proves to its peers who it is
 * @param webhooks who is told of events; the same at every node
 * @param artifacts how it stores the files of models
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
     * @param maxBytes the largest upload; 4 GiB by default
     * @param pricePerGibMonth in any currency, for reports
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
     * A bucket for artifacts. Credentials are found as the AWS SDK finds them.
     *
     * @param url {@code s3://BUCKET} or {@code s3://BUCKET/PREFIX}
     * @param endpoint a server other than Amazon's
     * @param cacheBytes how much stays on the disk too; 10 GiB by default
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
     * @param listen host:port for its peers
     * @param dial where a peer is reached if not at the address genesis gives, node to host:port
     * @param timing regional (to 30 ms) by default, continental (to 100 ms) or global (to 250 ms)
     * @param advertise host:port at which the others reach a node that is no seed; {@code listen} by default
     * @param join members, each node.region@host:port, that a node which is no seed asks before its first start; the seeds by default
     * @param replaces the node whose place this one takes; it cosigns only once that one is no member
     * @param lost members for which an upgrade does not wait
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
     * Somebody who is told of events over HTTP.
     *
     * @param name under which the cluster remembers how far it was told
     * @param format how it is told; signed CloudEvents if left out
     * @param events which kinds, such as {@code rollout-moved}; what is usual for the format if left out
     * @param secret a file with the secret that signs what is sent, for its owner only; PagerDuty's integration key
     * @param anywhere true to allow an address in a private network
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
     * @param host the address to listen on
     * @param peers bases of the other nodes' APIs; see {@link MemberApis} for members that join later
     * @param token the file with the token that this node shows the others
     * @param anonymous what callers without a token may read: nothing by default, audit-log or everything
     * @param certificate its certificate and intermediate ones, PEM, if not the node's own of {@code transport}
     * @param key the certificate's key
     * @param certificateFor the host names for which it is shown, while other callers get the node's own; empty if it is for every caller
     * @param plaintext true to speak plain HTTP, to a proxy of one's own that speaks TLS
     * @param openId an identity provider whose tokens are taken as well
     * @param loopback a port of 127.0.0.1 on which the API and its pages are to be had over plain HTTP too, for browsers on this machine
     * @param mlflowWebhooksAnywhere whether webhooks made through MLflow's API may send into private networks
     * @param mlflowSources hosts and folders outside Althing from which versions may be registered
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
     * @param issuer of its tokens, such as {@code https://id.example.com/realms/town}
     * @param audience that tokens must be made for
     * @param name claim with people's pseudonymous ids; {@code sub} by default
     * @param groups claim with people's groups, dots between levels, such as {@code realm_access.roles}; {@code groups} by default
     * @param operators groups whose members are operators; likewise approvers and admins. Everybody else may read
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
     * The audit log's signatures.
     *
     * @param log the file with the log's private key
     * @param policies the directory with the trust policy's versions; {@code trust} beside the genesis file if left out
     * @param cosigner the file with the region's cosigning key, on the one node that cosigns for the region
     * @param witnesses witnesses of other operators that are shown every checkpoint
     */
    public record Audit(Path log, Optional<Path> policies, Optional<Path> cosigner,
            List<Witness> witnesses, Optional<Cold> cold) {
        private Audit beside(Path file) {
            return new Audit(file.resolveSibling(log), policies.map(file::resolveSibling),
                    cosigner.map(file::resolveSibling), witnesses, cold.map(place -> place.beside(file)));
        }
    }

    /**
     * Where the oldest audit entries go. One directory for all nodes, or one that holds what any node moved: a snapshot does not bring
     * along what its maker moved.
     *
     * @param directory laid out like the log itself
     * @param keep how many of the newest entries stay in the node's state at least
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
     * @param url what stands before {@code /add-checkpoint}
     * @param vkey its public key: {@code name+id+base64}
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
