package io.althing.cli;

import io.althing.cli.policy.PolicyWatch;
import io.althing.client.ApiClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

public abstract class PolicyWatchSetUp {
    public static final String ROLLOUTS = "GET /v1/rollouts?consistency=linearizable&model=digits";
    public static final String STARTED = "{\"id\":\"01JAAAAAAAAAAAAAAAAAAAAAAA\"}";

    @TempDir
    public Path dir = Path.of("");
    @AutoClose
    public FakeRegion us;
    public final List<String> said = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        us = new FakeRegion("us-east");
        us.answer("PUT /v1/policies/global", 200, "{}").answer("POST /v1/rollouts", 201, STARTED)
                .answer(ROLLOUTS, 200, "{\"items\":[]}");
    }

    public PolicyWatch watch() {
        return watch(dir);
    }

    public PolicyWatch watch(Path directory) {
        var endpoints = FakeRegion.endpoints(us);
        ApiClient client = ApiClient.of(endpoints, Optional.of("secret"));
        return new PolicyWatch(directory, () -> client, InstantSource.system(),
                line -> said.add(WholeAnswers.shortIds(line)));
    }

    public static void look(PolicyWatch watch, int times) {
        for (int i = 0; i < times; i++) {
            watch.look();
        }
    }

    public long sent(String line) {
        return us.asked.stream().filter(asked -> asked.line().equals(line)).count();
    }
}
