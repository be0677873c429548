package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;

import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;

/** A world in which single users come to ap-south, under a policy that the test writes. */
public abstract class UsersStory {
    public static final String ERRORS = "{name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.05}, critical: true}";
    static final String ACCURACY = "{name: accuracy, kind: rate, bad: decrease, promoteWithin: {absolute: 0.05}, labelWindow: 3s}";
    static final String BRISK = "interval: 1s, minSampleSize: 100, maxDuration: 20s";
    static final String QUARTER = steps("{setWeight: 25}, {pause: {duration: 10s}}");

    final World world;
    final Users users;

    UsersStory(Path directory) {
        world = new World(directory);
        users = world.station(AP).users();
    }

    static String steps(String beforeAll) {
        return "canary: {steps: [" + beforeAll + ", {setWeight: 100}]}";
    }

    /** Every region serves v1 under this policy; {@code more} are further fields of its spec. */
    void policy(String strategy, String analysis, String metrics, String... more) {
        World.REGIONS.forEach(region -> world.writePolicy(region, "ap-south", file -> """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: %s}
                spec:
                  strategy: {%s}
                  analysis: {%s, metrics: [%s]}
                  rollback: {recovery: {window: 4s}}
                  %s
                """.formatted(region, strategy, analysis, metrics, String.join("\n  ", more))));
        world.serving();
    }

    /** A second agent of ap-south, with a gateway and users of its own. */
    Station standby() throws IOException {
        world.station(AP).named();
        Station standby = world.second(AP, new FakeRouter());
        standby.users();
        standby.named();
        world.passes(1_000);
        return standby;
    }

    /** Rolls v2 out in ap-south, and lets so many seconds pass. */
    RolloutId rollsOutFor(int seconds) {
        RolloutId id = world.rollout(V2, AP);
        world.passes(seconds * 1_000L);
        return id;
    }

    @AfterEach
    void close() {
        world.close();
    }
}
