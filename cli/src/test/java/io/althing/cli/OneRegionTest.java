package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes are of one region, and the only one that {@code endpoints.json} names is no member any more. */
class OneRegionTest {
    private static final String NO_LEADER = "{\"type\": \"problems/unavailable\", \"title\": \"Unavailable\"}";

    private final FakeRegion removed = new FakeRegion("us");
    private final FakeRegion second = new FakeRegion("us");
    private final FakeRegion third = new FakeRegion("us");
    private final StringWriter said = new StringWriter();
    private final Path endpoints;

    OneRegionTest(@TempDir Path town) throws Exception {
        endpoints = town.resolve("endpoints.json");
        run("cluster init " + town + " --cluster-id town --seed us-1.us@" + peer(removed));
        var home = new ClusterHome(endpoints);
        for (var added : Map.of("us-2", second, "us-3", third).entrySet()) {
            new NewMachine(home,
                    new Genesis.Member(new NodeId(added.getKey()), new Region("us"), peer(added.getValue())),
                    home.machine(new NodeId("us-1")), home.genesis().seeds()).write();
        }
        new Endpoints("town", List.of(removed.endpoint()), Optional.empty(), Optional.empty()).write(endpoints);
        removed.answer("GET /v1/regions", 503, NO_LEADER);
        second.answer("GET /v1/regions", 401, "{\"type\": \"problems/unauthenticated\"}");
    }

    @AfterEach
    void stop() {
        List.of(removed, second, third).forEach(FakeRegion::close);
    }

    private static String peer(FakeRegion node) {
        return "127.0.0.1:" + (node.endpoint().api().getPort() - 1);
    }

    private int run(String command) {
        return Cli.run(said, command.split(" "));
    }

    @Test
    void a_removal_that_was_broken_off_is_finished_through_another_machine() {
        String region = "{\"region\": \"us\", \"nodes\": [{\"node\": \"us-3\", \"peer\": \""
                + peer(third) + "\"}]}";
        third.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                .answer("DELETE /v1/cluster/members/us-1", 404, "{\"type\": \"problems/not-found\"}");

        assertThat(run("cluster remove us-1 --target " + endpoints)).as(said.toString()).isZero();
        assertThat(Endpoints.read(endpoints).region("us").api()).isEqualTo(third.endpoint().api());
    }

    @Test
    void if_no_machine_does_better_the_error_is_that_of_the_listed_node() {
        assertThat(run("cluster remove us-1 --target " + endpoints)).as(said.toString())
                .isEqualTo(ExitCode.UNREACHABLE);
    }
}
