package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Blob;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RecordText;
import io.althing.registry.values.Records;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.registry.values.SignatureCheck;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SignedCommandsTest {
    /** Signatures that hold for one text and one key only, as real ones do. */
    private static final SignatureCheck EXACT = (key, statement, signature) -> signature
            .equals(sign(key, statement));

    private final Registry registry = new Registry(EXACT);

    private static Signature sign(String key, String statement) {
        return new Signature(Blob.of((key + "\n" + statement).getBytes(StandardCharsets.UTF_8)).digest().value());
    }

    private static Command signed(Region region, Command command) {
        return SignedStatement.signed("town", command, statement -> sign("key of " + region, statement));
    }

    /** A command its region signed, and the state in which it is accepted. */
    private record Act(Region region, RegistryState state, Command command) {}

    private static List<Act> acts() {
        Town agreeing = Town.withModel();
        agreeing.does(Town.ADMIN, Papers.global());
        var acts = new ArrayList<Act>();
        acts.add(new Act(Town.AP, copy(agreeing), Papers.policy(Town.AP)));
        Town.REGIONS.forEach(r -> agreeing.does(Town.agent(r), Papers.policy(r)));
        agreeing.does(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        var objection = new PolicySet.Objection(Town.AP, "spec.strategy", "canary", "none");
        acts.add(new Act(Town.EU, copy(agreeing),
                new Command.VoteOnCandidate(1, 1, Town.EU, false, List.of(objection), Town.signed(Town.EU))));
        Town town = Town.serving();
        acts.add(new Act(Town.US, copy(town), new ReportAlarm(Town.DIGITS, Town.US, Town.V1, Alarm.Metric.ACCURACY,
                true, 0, "12 of 12 labels are wrong", Town.signed(Town.US))));
        RolloutId rollout = town.rollout(Town.V3);
        town.advance(rollout, Town.AP);
        town.advance(rollout, Town.US);
        ServingTarget target = town.target(Town.US);
        acts.add(new Act(Town.US, copy(town), new Command.ReportActual(Town.DIGITS, Town.US,
                new ServingTarget.Actual(target.index(), target.stable(), Optional.of(Town.V3), 1_000,
                        Instant.parse("2026-01-01T00:00:00Z")),
                "", Town.signed(Town.US))));
        acts.add(new Act(Town.US, copy(town), new Command.ReportUnservable(Town.DIGITS, Town.US, target.index(),
                Town.V3, "cannot load it", Town.signed(Town.US))));
        town.confirmAll();
        acts.add(new Act(Town.US, copy(town), new Command.ReportStepPassed(rollout, Town.US, 0, Papers.evidence(1, 0),
                true, Town.signed(Town.US))));
        acts.add(new Act(Town.US, copy(town), new Command.ReportFinding(rollout, Town.US, Finding.INCONCLUSIVE,
                "undecided after two hours", Town.signed(Town.US))));
        var rollbackVote = new RollbackVoteId(town.ulid());
        Command.OpenRollbackVote open = Papers.failedAnalysis(town, rollbackVote, rollout, Town.AP);
        acts.add(new Act(Town.AP, copy(town), open));
        town.does(Town.agent(Town.AP), open);
        acts.add(new Act(Town.US, copy(town),
                Papers.vote(rollbackVote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(3, 1))));
        acts.add(new Act(Town.AP, copy(town),
                new Command.ReportRecovery(rollout, Town.AP, true, "accuracy is back", Town.signed(Town.AP))));
        acts.add(new Act(Town.AP, copy(town), Papers.alone(Town.AP, rollout, 1, false)));
        var agent = new AgentReport("a", "journal", Optional.of(Papers.global().file().digest()),
                List.of(new AgentReport.Target(Town.DIGITS, 1)), List.of(rollout), List.of(rollout), false);
        acts.add(new Act(Town.AP, copy(town),
                new Command.ReportAgent(Town.AP, agent, 1, List.of(1L), Town.signed(Town.AP))));
        return acts;
    }

    private static RegistryState copy(Town town) {
        var copy = new MapState();
        for (Table<?> table : Table.all()) {
            copy(table, town.state(), copy);
        }
        return copy;
    }

    private static <T> void copy(Table<T> table, RegistryState from, MapState to) {
        from.range(table, "", Optional.empty(), Integer.MAX_VALUE).forEach(row -> to.take(new StateDelta(
                List.of(new StateDelta.Change<>(table, row.key(), Optional.of(row.value()))))));
    }

    private Registry.Decision verdict(Act act, Command command) {
        var proposal = new Proposal("request", Town.agent(act.region()), new NodeId("node-a"), Optional.empty(),
                command);
        return registry.apply(act.state(), proposal, new Applied(1_000, Instant.EPOCH, Instant.EPOCH));
    }

    @Test
    void whoever_changes_any_field_of_a_signed_command_is_refused() {
        int changes = 0;
        for (Act act : acts()) {
            Command genuine = signed(act.region(), act.command());
            assertThat(verdict(act, genuine).outcome()).as(genuine.getClass().getSimpleName())
                    .isInstanceOf(Outcome.Accepted.class);
            for (Object changed : changed(genuine)) {
                assertThat(changed).isNotEqualTo(genuine);
                assertThat(verdict(act, (Command) changed).outcome()).as("%s became %s", genuine, changed)
                        .isInstanceOf(Outcome.Rejected.class);
                changes++;
            }
        }
        assertThat(changes).isGreaterThan(150);
    }

    @Test
    void every_kind_of_signed_command_is_tried() {
        Set<String> tried = acts().stream().map(a -> a.command().getClass().getSimpleName())
                .collect(Collectors.toSet());
        Set<String> signed = Town.commands().stream()
                .filter(c -> Arrays.stream(c.getRecordComponents()).anyMatch(p -> p.getType() == Signature.class))
                .map(Class::getSimpleName).collect(Collectors.toSet());
        assertThat(tried).isEqualTo(signed);
    }

    @Test
    void a_command_signed_for_another_cluster_or_by_another_region_is_refused() {
        for (Act act : acts()) {
            Command elsewhere = SignedStatement.signed("village", act.command(),
                    statement -> sign("key of " + act.region(), statement));
            Region other = act.region().equals(Town.EU) ? Town.AP : Town.EU;
            assertThat(verdict(act, elsewhere).outcome()).isInstanceOf(Outcome.Rejected.class);
            assertThat(verdict(act, signed(other, act.command())).outcome()).isInstanceOf(Outcome.Rejected.class);
        }
    }

    @Test
    void a_line_break_in_a_metric_s_name_makes_another_text() {
        var one = new RegionEvidence.Metric("a\nb", MetricRule.Kind.RATE, "c", BigDecimal.ONE, List.of(),
                new RegionEvidence.ArmCounts(1, 0), new RegionEvidence.ArmCounts(1, 0));
        var other = new RegionEvidence.Metric("a", MetricRule.Kind.RATE, "b\nc", BigDecimal.ONE, List.of(),
                new RegionEvidence.ArmCounts(1, 0), new RegionEvidence.ArmCounts(1, 0));
        assertThat(RecordText.of(one)).isNotEqualTo(RecordText.of(other));
    }

    /** Every value that differs from this one in one place, however deep; signatures are changed, too. */
    private static List<Object> changed(Object value) {
        return switch (value) {
            case Signature s -> List.of(new Signature(s.value() + "x"));
            case Sha256 s -> List.of(new Sha256((s.value().charAt(0) == '0' ? "1" : "0") + s.value().substring(1)));
            case Region r -> List.of(r.equals(Town.EU) ? Town.AP : Town.EU);
            case LogWealth w -> List.of(new LogWealth(w.nanoNats() + 1));
            case RollbackVoteId id -> List.of(new RollbackVoteId("01JZZZZZZZZZZZZZZZZZZZZZZZ"));
            case RolloutId id -> List.of(new RolloutId("01JZZZZZZZZZZZZZZZZZZZZZZZ"));
            case String s -> List.of(s + "x", s + "\n");
            case Integer n -> List.of(n + 1);
            case Long n -> List.of(n + 1);
            case Boolean b -> List.of(!b);
            case BigDecimal d -> List.of(d.add(new BigDecimal("0.001")));
            case Instant at -> List.of(at.plusMillis(1));
            case Blob blob -> List.of(Blob.of("other".getBytes(StandardCharsets.UTF_8)));
            case Enum<?> e -> Arrays.stream(e.getDeclaringClass().getEnumConstants()).filter(c -> !c.equals(e))
                    .map(Object.class::cast).toList();
            case Optional<?> o -> o.isEmpty() ? List.of() : with(changed(o.get()), Optional::of, Optional.empty());
            case List<?> list -> changedList(list);
            case Map<?, ?> map -> throw new IllegalStateException("no signed command has a map so far: " + map);
            case Record record -> changedRecord(record);
            default -> throw new IllegalStateException("teach this test to change " + value.getClass());
        };
    }

    private static List<Object> with(List<Object> values, Function<Object, Object> wrap, Object more) {
        var all = new ArrayList<Object>(values.stream().map(wrap).toList());
        all.add(more);
        return all;
    }

    private static List<Object> changedList(List<?> list) {
        var all = new ArrayList<Object>();
        for (int i = 0; i < list.size(); i++) {
            int at = i;
            all.addAll(with(changed(list.get(i)), other -> {
                var copy = new ArrayList<Object>(list);
                copy.set(at, other);
                return copy;
            }, new ArrayList<>(list.subList(0, i))));
        }
        if (new HashSet<>(list).size() > 1) {
            var reversed = new ArrayList<Object>(list);
            Collections.reverse(reversed);
            all.add(reversed);
        }
        return all;
    }

    private static List<Object> changedRecord(Record record) {
        var all = new ArrayList<Object>();
        RecordComponent[] components = record.getClass().getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            int at = i;
            changed(Records.value(record, components[i]))
                    .forEach(other -> rebuilt(record, components, at, other).ifPresent(all::add));
        }
        return all;
    }

    /** Nothing where the record's own constructor refuses the value, or takes it for the same. */
    private static Optional<Object> rebuilt(Record record, RecordComponent[] components, int at, Object other) {
        var values = new TreeMap<Integer, Object>();
        for (int i = 0; i < components.length; i++) {
            values.put(i, i == at ? other : Records.value(record, components[i]));
        }
        try {
            Object changed = record.getClass()
                    .getDeclaredConstructor(Arrays.stream(components).map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .newInstance(values.values().toArray());
            return Optional.of(changed).filter(c -> !c.equals(record));
        } catch (java.lang.reflect.InvocationTargetException refused) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
