package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A region that answers with the shipped policies as the active ones. */
public abstract class PolicyCommandsSetUp {
    public static final Path POLICIES = Path.of("../deploy/policies");

    @TempDir
    public Path dir = Path.of("");
    @AutoClose
    public final FakeRegion us;
    public final StringWriter out = new StringWriter();
    public final StringWriter err = new StringWriter();

    public PolicyCommandsSetUp() throws IOException {
        us = new FakeRegion("us-east");
    }

    @BeforeEach
    void begin() throws IOException {
        FakeRegion.endpoints(us).write(dir.resolve("endpoints.json"));
        var active = new ActivePolicies(1, global(), List.of(region("ap-south"), region("eu-west"), region("us-east")));
        isActive(active);
        us.answer("GET /v1/freezes", 200, "{\"items\": []}");
        us.answer("GET /v1/models/digits/versions/v2", 200, "{\"ready\": true, \"verifiedIn\": [\"us-east\"]}").answer(
                "GET /v1/models/digits/tags", 200,
                "{\"items\":[]}");
        us.answer("GET /v1/regions", 200, """
                {"items": [{"region": "us-east", "serving": [{"model": "digits", "stable": "v1"}]},
                           {"region": "eu-west", "serving": [{"model": "digits", "stable": "v1"}]},
                           {"region": "ap-south", "serving": []}]}""");
    }

    static RegionPolicy region(String name) {
        return ((PolicyFile.Result.ForRegion) PolicyFile.read(POLICIES.resolve(name + ".yaml"))).policy();
    }

    public static GlobalPolicy global() {
        return ((PolicyFile.Result.ForAll) PolicyFile.read(POLICIES.resolve("global.yaml"))).policy();
    }

    int run(String... args) {
        CommandLine line = Althing.commandLine(List.of(), args).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true));
        return line.execute(args);
    }

    public int ask(String... args) {
        String[] all = java.util.Arrays.copyOf(args, args.length + 2);
        all[args.length] = "--target";
        all[args.length + 1] = dir.resolve("endpoints.json").toString();
        return run(all);
    }

    public String edited(String name, String from, String to) throws IOException {
        String text = Files.readString(POLICIES.resolve(name));
        assertThat(text).contains(from);
        return Files.writeString(dir.resolve(name), text.replace(from, to)).toString();
    }

    public void isActive(ActivePolicies active) {
        us.answer("GET /v1/policy-sets/active", 200,
                new String(new RecordJson().write(ActivePolicies.class, active), StandardCharsets.UTF_8));
    }
}
