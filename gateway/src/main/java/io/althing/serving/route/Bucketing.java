package io.althing.serving.route;

import io.althing.registry.CanaryShare;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Which users a canary reaches first: a fixed place in [0, 10000) for each unit under each salt, the same in every region and
 * language.
 *
 * <p>The place is {@code murmur3-32(UTF-8 of salt + ":" + unit, seed 0)} read as an unsigned 32-bit number, modulo 10000; a unit
 * is in the canary while its place is below the weight in basis points. So a unit keeps its side, a growing weight only adds units,
 * and weight 0 reaches nobody. MurmurHash3_x86_32 is Austin Appleby's, in the public domain
 * (https://github.com/aappleby/smhasher). Conformance vectors: {@code bucketing-vectors.csv} beside the tests.
 */
public final class Bucketing {
    /** The number of places; a weight is a number of them. */
    public static final int BUCKETS = 10_000;

    private static final int C1 = 0xcc9e2d51;
    private static final int C2 = 0x1b873593;

    private Bucketing() {}

    /** The hash of a proxy that has no MurmurHash3. A salt names it by its beginning, so whoever has the salt finds the proxy's places. */
    public enum Hash {
        /** XXH64 with seed 0, unsigned, as in Envoy. */
        XXH64("xxh64-"),
        /** The same without its highest bit, since HAProxy's numbers are signed. */
        XXH63("xxh63-");

        private final String prefix;

        Hash(String prefix) {
            this.prefix = prefix;
        }

        /** With the salt that the proxy gets; that needs no quoting. */
        public CanaryShare salted(CanaryShare share) {
            return new CanaryShare(share.rollout(), share.version(), share.weightBasisPoints(),
                    prefix + URLEncoder.encode(share.salt(), StandardCharsets.UTF_8), share.mirrored());
        }

        /** The salt from which {@link #salted} made this one. */
        public String unsalted(String salt) {
            return URLDecoder.decode(salt.substring(Math.min(prefix.length(), salt.length())), StandardCharsets.UTF_8);
        }
    }

    /** The place of a unit under a salt, 0…9999. */
    public static int bucket(String salt, String unit) {
        byte[] key = (salt + ":" + unit).getBytes(StandardCharsets.UTF_8);
        if (salt.startsWith(Hash.XXH64.prefix)) {
            return (int) Long.remainderUnsigned(XxHash64.of(key), BUCKETS);
        }
        if (salt.startsWith(Hash.XXH63.prefix)) {
            return (int) ((XxHash64.of(key) & Long.MAX_VALUE) % BUCKETS);
        }
        return Integer.remainderUnsigned(murmur3(key, 0), BUCKETS);
    }

    /** MurmurHash3_x86_32 of all the bytes; to be read as unsigned. */
    static int murmur3(byte[] bytes, int seed) {
        int hash = seed;
        int blocks = bytes.length / 4;
        for (int block = 0; block < blocks; block++) {
            hash ^= mixed(littleEndian(bytes, block * 4, 4));
            hash = Integer.rotateLeft(hash, 13) * 5 + 0xe6546b64;
        }
        hash ^= mixed(littleEndian(bytes, blocks * 4, bytes.length % 4));
        return finished(hash ^ bytes.length);
    }

    private static int littleEndian(byte[] bytes, int from, int count) {
        int value = 0;
        for (int i = 0; i < count; i++) {
            value |= (bytes[from + i] & 0xff) << (8 * i);
        }
        return value;
    }

    private static int mixed(int block) {
        return Integer.rotateLeft(block * C1, 15) * C2;
    }

    private static int finished(int hash) {
        int h = (hash ^ (hash >>> 16)) * 0x85ebca6b;
        h = (h ^ (h >>> 13)) * 0xc2b2ae35;
        return h ^ (h >>> 16);
    }

    static void requireWeight(CanaryShare share) {
        int weight = share.weightBasisPoints();
        if (weight < 0 || weight > BUCKETS) {
            throw new IllegalArgumentException("a weight is 0 to 10000 basis points (100 %), not " + weight);
        }
    }
}
