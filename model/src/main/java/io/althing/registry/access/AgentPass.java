package io.althing.registry.access;

import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bearer token that an agent signs with its region's key, for nodes other than its own. Every node knows the regions' keys, so none needs the
 * digest of another region's token, and none gets to see that token.
 *
 * @param expires in seconds of the epoch
 */
public record AgentPass(Region region, long expires, Signature signature) {
    private static final Pattern SHAPE = Pattern
            .compile("region-key\\.([a-z][a-z0-9-]{0,47})\\.([0-9]{1,12})\\.([A-Za-z0-9+/]{86}==)");

    /** @param key signs a text with the region's key */
    public static AgentPass issue(String cluster, Region region, Instant expires, Function<String, Signature> key) {
        var unsigned = new AgentPass(region, expires.getEpochSecond(), Signature.UNSIGNED);
        return new AgentPass(region, unsigned.expires(), key.apply(unsigned.statement(cluster)));
    }

    /** Empty if the token is of another kind. */
    public static Optional<AgentPass> in(String token) {
        return Optional.of(SHAPE.matcher(token)).filter(Matcher::matches)
                .map(parts -> new AgentPass(new Region(parts.group(1)), Long.parseLong(parts.group(2)),
                        new Signature(parts.group(3))));
    }

    /** What is signed. No {@link SignedStatement} begins like this. */
    public String statement(String cluster) {
        return "althing agent pass\n" + cluster + "\n" + region + "\n" + expires;
    }

    /** As it is sent. */
    public String token() {
        return "region-key." + region + "." + expires + "." + signature.value();
    }
}
