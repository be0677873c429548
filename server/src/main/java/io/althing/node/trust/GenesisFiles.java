package io.althing.node.trust;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.audit.note.TrustPolicy;
import io.althing.checkpoint.TrustVersions;
import io.althing.client.JsonNodes;
import io.althing.keys.SigningKey;
import io.althing.node.config.ConfigFile;
import io.althing.node.config.KeyFiles;
import io.althing.node.process.ConfigException;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A new cluster's genesis and its private keys, before they are written down.
 *
 * @param regionKeys each region's pair
 * @param logKey the audit log's pair
 * @param cosignerKeys each region's pair for cosigning the audit log
 */
public record GenesisFiles(Genesis genesis, Map<Region, SigningKey> regionKeys, SigningKey logKey,
        Map<Region, SigningKey> cosignerKeys) {
    private static final Pattern SEED = Pattern.compile("([^.@]+)\\.([^.@]+)@([^@]+:[0-9]+)");

    /** What else these words name: the administrators' policy, a key file, and parts of the trust policy. */
    public static final Set<String> TAKEN = Set.of("global", "log", "regions", "none");

    public GenesisFiles {
        regionKeys = Map.copyOf(regionKeys);
        cosignerKeys = Map.copyOf(cosignerKeys);
    }

    /**
     * Draws keys for a cluster.
     *
     * @param seeds each {@code node.region@host:port}
     * @throws IllegalArgumentException if a seed has another shape, two have the same name, or a region's name is taken
     */
    public static GenesisFiles create(String clusterId, String origin, List<String> seeds) {
        List<Genesis.Member> members = new ArrayList<>();
        for (String seed : seeds) {
            Matcher m = SEED.matcher(seed);
            if (!m.matches()) {
                throw new IllegalArgumentException("--seed '" + seed + "' is not of the form node.region@host:port");
            }
            if (TAKEN.contains(m.group(2))) {
                throw new IllegalArgumentException("--seed '" + seed + "': a region cannot be called '" + m.group(2)
                        + "', which names something else in every cluster; choose another name, it stays for good");
            }
            members.add(new Genesis.Member(new NodeId(m.group(1)), new Region(m.group(2)), m.group(3)));
        }
        SortedMap<Region, SigningKey> pairs = new TreeMap<>();
        SortedMap<Region, String> publicKeys = new TreeMap<>();
        for (Genesis.Member member : members) {
            SigningKey pair = pairs.computeIfAbsent(member.region(), r -> KeyFiles.generate());
            publicKeys.put(member.region(), KeyFiles.publicKey(pair));
        }
        SigningKey log = KeyFiles.generate();
        Map<Region, SigningKey> cosigners = pairs.keySet().stream()
                .collect(Collectors.toMap(region -> region, region -> KeyFiles.generate()));
        return new GenesisFiles(new Genesis(clusterId, origin, members, publicKeys, KeyFiles.publicKey(log)), pairs,
                log, cosigners);
    }

    /** Writes everything; where the regions' APIs listen is not known yet. */
    public void write(Path directory) throws IOException {
        write(directory, Map.of());
    }

    /**
     * Writes {@code genesis.json}, {@code keys/*} and the audit log's first trust policy.
     *
     * @param apis where regions' APIs listen, for the policy's readers
     * @throws IOException if there is a genesis already or a file cannot be written
     */
    public void write(Path directory, Map<Region, URI> apis) throws IOException {
        Path file = directory.resolve("genesis.json");
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(
                    file + " is there already; a cluster has one genesis: choose another directory");
        }
        TrustVersions trust = trust(apis);
        Path keys = directory.resolve("keys");
        Files.createDirectories(keys);
        for (Map.Entry<Region, SigningKey> pair : regionKeys.entrySet()) {
            KeyFiles.write(keys.resolve(pair.getKey() + ".key"), pair.getValue());
        }
        KeyFiles.write(keys.resolve("log.key"), logKey);
        for (Map.Entry<Region, SigningKey> pair : cosignerKeys.entrySet()) {
            KeyFiles.write(keys.resolve(pair.getKey() + ".cosigner.key"), pair.getValue());
        }
        TrustFiles.in(directory).write(trust);
        JsonNodes.writeAtomically(file, JsonNodes.pretty(tree(genesis)) + "\n", false);
    }

    private TrustVersions trust(Map<Region, URI> apis) {
        String origin = genesis.origin();
        SortedMap<Region, TrustPolicy.Witness> cosigners = new TreeMap<>();
        cosignerKeys.forEach((region, pair) -> cosigners.put(region,
                TrustFiles.witness(AuditKeys.cosigner(origin, region, pair.seed()).key(),
                        Optional.ofNullable(apis.get(region)))));
        return TrustVersions.first(TrustFiles.log(AuditKeys.log(origin, logKey.seed()).key(),
                apis.values().stream().sorted().findFirst()), cosigners);
    }

    private static JsonNode tree(Genesis genesis) {
        ObjectNode json = JsonNodes.object().put("clusterId", genesis.clusterId()).put("origin", genesis.origin());
        ArrayNode seeds = json.putArray("seeds");
        genesis.seeds().forEach(s -> seeds.addObject().put("node", s.node().value()).put("region", s.region().value())
                .put("peer", s.peer()));
        ObjectNode keys = json.putObject("regionKeys");
        genesis.regionKeys().forEach((region, key) -> keys.put(region.value(), key));
        return json.put("logKey", genesis.logKey());
    }

    /**
     * Reads a genesis file.
     *
     * @throws ConfigException if it is missing or broken
     */
    public static Genesis read(Path file) throws ConfigException {
        if (!Files.isReadable(file)) {
            throw new ConfigException("genesis file " + file + " cannot be read; `althing cluster init` makes one");
        }
        return ConfigFile.read(file, Genesis.class);
    }
}
