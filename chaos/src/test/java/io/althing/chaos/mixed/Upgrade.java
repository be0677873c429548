package io.althing.chaos.mixed;

import io.althing.chaos.arena.ProcessArena;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.Waiting;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import io.althing.node.process.ProcessExit;
import io.althing.registry.FeatureLevel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** One node tries the next release and goes back. Then one after another gets it. What must hold meanwhile is looked at from outside. */
final class Upgrade {
    private static final int OLD = FeatureLevel.ofBuild();
    private static final int NEW = OLD + 1;
    private static final Duration ANSWER = Duration.ofSeconds(10);

    private final ProcessArena arena;
    private final Path next;
    private final Consumer<String> say;
    private final List<String> broken = new ArrayList<>();

    /**
     * @param next the jar of the next build
     * @param say told what was seen
     */
    Upgrade(ProcessArena arena, Path next, Consumer<String> say) {
        this.arena = arena;
        this.next = next;
        this.say = say;
    }

    /** Does it all; what did not hold, one sentence each. */
    List<String> run() throws IOException, InterruptedException {
        List<String> nodes = arena.nodes();
        String first = nodes.getFirst();
        build(first, Optional.of(next));
        Waiting.until(first + " says what it waits for", LoopbackCluster.STARTING,
                () -> output(first).contains("runs a build with rules " + OLD));
        build(first, Optional.empty());
        arena.awaitReady();
        seeRules(OLD, first + " waited, and went back to the old build");
        for (String node : nodes) {
            build(node, Optional.of(next));
        }
        arena.awaitReady();
        seeRules(NEW, "all nodes have the next build");
        int entries = entries(first, "raise-feature-level");
        see(entries == 1, "audit entries of the hand-over: " + entries);
        refusedBuild(first);
        return broken;
    }

    private void see(boolean holds, String what) {
        say.accept(what);
        if (!holds) {
            broken.add(what);
        }
    }

    private void seeRules(int expected, String when) {
        List<Integer> rules = arena.nodes().stream().map(node -> client(node, ApiRequest.get("/v1/cluster"))
                .filter(ApiResponse::ok).map(answer -> answer.json().path("featureLevel").asInt()).orElse(0)).toList();
        see(rules.stream().allMatch(found -> found == expected), when + ": their rules are " + rules);
    }

    private String output(String node) {
        try {
            return arena.process(node).output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<ApiResponse> client(String node, ApiRequest call) {
        try {
            return Optional.of(arena.client(node).send(call.within(ANSWER)));
        } catch (UserError unreachable) {
            return Optional.empty();
        }
    }

    private void build(String node, Optional<Path> jar) throws IOException, InterruptedException {
        arena.stop(node);
        arena.build(node, jar);
        arena.startNode(node);
    }

    private int entries(String node, String action) throws InterruptedException {
        return Waiting.value("audit entries are found", LoopbackCluster.STARTING,
                () -> client(node, ApiRequest.get("/v1/audit/entries?action=" + action)).filter(ApiResponse::ok)
                        .map(answer -> answer.json().path("items").size()).filter(size -> size > 0));
    }

    private void refusedBuild(String node) throws IOException, InterruptedException {
        build(node, Optional.empty());
        OptionalInt exit = arena.process(node).exitCode(LoopbackCluster.STARTING);
        boolean told = output(node).contains("have format " + NEW);
        see(told && exit.isPresent() && exit.getAsInt() == ProcessExit.BUILD_TOO_OLD.code(),
                "the old build started again on " + node + ": exit code " + exit.orElse(-1)
                        + (told ? ", and it says why" : ", without saying why"));
        arena.build(node, Optional.of(next));
        arena.startNode(node);
        arena.awaitReady(node);
    }
}
