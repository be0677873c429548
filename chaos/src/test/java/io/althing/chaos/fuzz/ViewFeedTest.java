package io.althing.chaos.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.QuietLogs;
import io.althing.codec.Codecs;
import io.althing.planner.RunningRollouts;
import io.althing.registry.BuildTooOld;
import io.althing.registry.rules.ModelView;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.ViewCopy;
import io.althing.registry.rules.ViewFeed;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.store.Applier;
import io.althing.store.LogRecord;
import io.althing.store.kv.MemoryKeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An agent follows the fuzzer's lives at two nodes, which apply the log at their own pace; answers are lost, late, or come twice. */
class ViewFeedTest {
    private static final Region REGION = new Region("eu-west");

    private static final int COMMANDS = Integer.getInteger("fuzz.commands", 800);

    private final Codecs codecs = new Library().codecs();
    private final long first = Long.getLong("fuzz.seed", 7);
    private int partial;
    private int gaps;

    @Test
    void a_view_and_its_changes_are_the_whole_view() {
        QuietLogs.logs();
        int lives = Integer.getInteger("fuzz.lives", 1);
        Stream.<Predicate<FuzzRun>>of(FuzzRun::weeks, FuzzRun::ofSegments, life -> !life.weeks() && !life.ofSegments())
                .flatMap(kind -> LongStream.iterate(first, seed -> seed + 1)
                        .filter(seed -> kind.test(new FuzzRun(seed, codecs))).limit(lives).boxed())
                .forEach(seed -> new Following(new FuzzRun(seed, codecs).live(), seed).run());

        assertThat(partial).as("answers that left unchanged models out").isPositive();
        assertThat(gaps).as("answers after which the agent had to ask again").isPositive();
    }

    private final class Following {
        private final List<LogRecord> log;
        private final List<Node> nodes;
        private final SplittableRandom random;
        private final String seed;
        private final ViewCopy copy = new ViewCopy();
        private final Map<Long, RegionView> truth = new HashMap<>();
        private final List<RegionView> late = new ArrayList<>();
        private Optional<RegionView> last = Optional.empty();

        Following(FuzzRun life, long seed) {
            this.log = life.sent().stream().limit(COMMANDS).map(Sent::record).toList();
            this.nodes = Stream.of("a", "b").map(id -> new Node(id, new Registry(life.seals()))).toList();
            this.random = new SplittableRandom(seed);
            this.seed = "seed " + seed;
        }

        void run() {
            while (nodes.stream().anyMatch(node -> node.applied < log.size())) {
                Node node = nodes.get(random.nextInt(nodes.size()));
                int upTo = Math.min(log.size(), node.applied + 1 + random.nextInt(random.nextBoolean() ? 3 : 30));
                log.subList(node.applied, upTo).forEach(node::apply);
                node.applied = upTo;
                if (random.nextInt(20) == 0) {
                    // as if it had got them by a snapshot
                    node.applier = new Applier(node.rows, node.registry, codecs);
                }
                truth.computeIfAbsent(node.applier.appliedIndex(),
                        index -> node.applier.view(state -> RegionView.of(state, REGION, index)).value());
                ask(node);
                assertThat(node.applier.view(node.running::in).value()).as(seed).containsExactlyInAnyOrderElementsOf(
                        node.applier
                                .view(state -> Silence.latest(state).stream().filter(Silence::waitsForRegions).toList())
                                .value());
            }
        }

        private void ask(Node node) {
            RegionView answer;
            do {
                answer = node.applier.view(state -> node.feed.after(state, copy.cursors())).value().orElseThrow();
                partial += answer.changes().orElseThrow().after() > 0 ? 1 : 0;
                if (random.nextInt(4) == 0) {
                    late.add(answer);
                }
                if (!late.isEmpty() && random.nextInt(4) == 0) {
                    take(late.remove(random.nextInt(late.size())));
                }
            } while (random.nextInt(5) > 0 && !take(answer));
        }

        private boolean take(RegionView answer) {
            Optional<RegionView> whole = copy.take(answer);
            gaps += whole.isEmpty() ? 1 : 0;
            whole.ifPresent(view -> {
                assertThat(view.index()).as(seed).isGreaterThanOrEqualTo(answer.index());
                assertThat(view).as(seed).isEqualTo(truth.get(view.index()));
                last.ifPresent(
                        before -> assertThat(view.differences(before)).as(seed).isEqualTo(changed(before, view)));
                last = whole;
            });
            return whole.isPresent();
        }
    }

    private static Set<ModelName> changed(RegionView before, RegionView now) {
        Map<ModelName, ModelView> one = before.byModel();
        Map<ModelName, ModelView> other = now.byModel();
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(model -> !one.getOrDefault(model, ModelView.NONE).equals(other.get(model)))
                .collect(Collectors.toSet());
    }

    private final class Node {
        private final MemoryKeyValue rows = new MemoryKeyValue();
        private final Registry registry;
        private Applier applier;
        private final ViewFeed feed;
        private final RunningRollouts running = new RunningRollouts();
        private int applied;

        Node(String id, Registry registry) {
            this.registry = registry;
            this.applier = new Applier(rows, registry, codecs);
            this.feed = new ViewFeed(id, REGION, 1);
        }

        void apply(LogRecord record) {
            try {
                applier.apply(List.of(record));
            } catch (BuildTooOld _) {
                // the fuzzer leaves such an entry out of its log, too
            }
        }
    }
}
