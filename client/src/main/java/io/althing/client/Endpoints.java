package io.althing.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.althing.files.EditedText;
import io.althing.registry.values.Region;
import io.althing.web.NodeTrust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * Where a cluster is: the content of {@code endpoints.json}.
 *
 * @param control the launcher's own address, which cuts and heals links; empty where no launcher runs
 * @param authorities a file, beside this one unless absolute, with who may issue the nodes' certificates; empty where theirs are public
 */
public record Endpoints(String cluster, List<RegionEndpoint> regions,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<URI> control,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> authorities) {
    private static final JsonMapper JSON = JsonNodes.mapper();
    private static final int HIGHEST_PORT = 65_535;
    private static final String NO_REGIONS = " names no regions: it is not a cluster's endpoints.json";

    public Endpoints {
        regions = List.copyOf(regions);
    }

    /**
     * One region.
     *
     * @param api base of the registry's API
     * @param gateway base of the inference gateway
     * @param operations where the agent takes labels and shows its status; empty if it cannot be reached from here
     * @param nodePid process id of the node, 0 if unknown
     * @param agentPid process id of the agent, 0 if unknown
     */
    public record RegionEndpoint(String region, URI api, URI gateway,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<URI> operations, long nodePid, long agentPid) {}

    /** @throws UserError if the file is missing or broken */
    public static Endpoints read(Path file) {
        try {
            Endpoints read = JSON.readerFor(Endpoints.class).with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(EditedText.read(file));
            if (read == null || read.regions.isEmpty()) {
                throw UserError.usage(file + NO_REGIONS);
            }
            for (RegionEndpoint region : read.regions) {
                if (region.region() == null) {
                    throw UserError.usage(file + ": each of the regions needs its name in the field 'region'");
                }
                if (region.api() == null || !isAddress(region.api())) {
                    throw UserError.usage(file + ": api of " + region.region()
                            + " must be an address that begins with https:// or http://");
                }
                if (region.api().getHost() == null || region.api().getPort() > HIGHEST_PORT) {
                    throw UserError.usage(file + ": api of " + region.region() + " has no valid host and port;"
                            + " write a name of letters, digits, dots and dashes (no underscores), or an IP address");
                }
            }
            return new Endpoints(read.cluster, read.regions, read.control,
                    read.authorities.map(name -> file.toAbsolutePath().resolveSibling(name).toString()));
        } catch (NoSuchFileException e) {
            throw new UserError(ExitCode.USAGE, "there is no " + file
                    + "; start a cluster with `althing up`, or name its file with --target", e);
        } catch (ValueInstantiationException e) {
            throw new UserError(ExitCode.USAGE, file + NO_REGIONS, e);
        } catch (JsonProcessingException e) {
            throw new UserError(ExitCode.USAGE, file + ": " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    /** Whether HTTP requests can be sent there. */
    public static boolean isAddress(URI address) {
        return address.getAuthority() != null
                && ("http".equalsIgnoreCase(address.getScheme()) || "https".equalsIgnoreCase(address.getScheme()));
    }

    /** How the nodes' certificates are checked. */
    public Optional<SSLContext> tls() {
        if (regions.stream().anyMatch(region -> "https".equalsIgnoreCase(region.api().getScheme()))) {
            authorities.filter(file -> !Files.isReadable(Path.of(file))).ifPresent(file -> {
                throw UserError.usage(file + ", which endpoints.json names as authorities, is missing or may not be"
                        + " read; copy it from ca/authorities.pem of the cluster's files");
            });
        }
        return authorities.map(Path::of).map(NodeTrust::context);
    }

    /** Writes the file so that a reader sees the old one or the new one. */
    public void write(Path file) throws IOException {
        JsonNodes.writeAtomically(file, textAt(file), false);
    }

    /** Like {@link #write}, for a file that was read before: a symbolic link stays one. */
    public void rewrite(Path file) throws IOException {
        JsonNodes.writeAtomically(file.toRealPath(), textAt(file), false);
    }

    private String textAt(Path file) throws IOException {
        Path here = file.toAbsolutePath().resolveSibling("");
        Endpoints movable = new Endpoints(cluster, regions, control, authorities.map(Path::of)
                .map(named -> named.startsWith(here) ? here.relativize(named) : named).map(Path::toString));
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(movable) + "\n";
    }

    /** @throws UserError if there is no such region */
    public RegionEndpoint region(String name) {
        return regions.stream().filter(r -> r.region().equals(name)).findFirst()
                .orElseThrow(() -> UserError.usage("there is no region '" + name + "' in endpoints.json; it has "
                        + regions.stream().map(RegionEndpoint::region).collect(Collectors.joining(", "))));
    }

    /** The regions' names in the file's order. */
    public List<Region> names() {
        return regions.stream().map(r -> new Region(r.region())).toList();
    }
}
