package io.althing.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** From the registry's record back to the fields of a file, with each value in one spelling. */
public final class WrittenPolicy {
    /** Of paths, with {@code steps[2]} before {@code steps[10]}. */
    public static final Comparator<String> ORDER = Comparator
            .comparing((String path) -> path.replaceAll("\\[(\\d)]", "[0$1]")).thenComparing(Comparator.naturalOrder());

    private static final JsonNodeFactory JSON = new JsonNodeFactory(true);

    private WrittenPolicy() {}

    /**
     * Values by their paths, as {@code --effective} names them. A policy for some models goes by its selector, unless that has changed.
     *
     * @param other what it is compared with. If a metric or a policy has another place there, its list goes by names, and one more value tells their order
     */
    public static SortedMap<String, String> fields(RegionPolicy policy, RegionPolicy other) {
        SortedMap<String, String> all = new TreeMap<>(ORDER);
        flatten("", whole(policy), whole(other), all);
        return all;
    }

    /** Values by their paths. */
    public static SortedMap<String, String> fields(GlobalPolicy policy) {
        SortedMap<String, String> all = new TreeMap<>(ORDER);
        flatten("", tree(policy), JSON.missingNode(), all);
        return all;
    }

    private static ObjectNode whole(RegionPolicy policy) {
        ObjectNode file = tree(policy);
        policy.forModels().forEach(each -> file.withArrayProperty("forModels").add(tree(each)));
        return file;
    }

    /** A metric's name, or what a policy selects. The models of a selector by tags are {@code *} by default. */
    static String name(JsonNode item) {
        return item.path("name").asText(item.at("/spec/selector").valueStream().flatMap(JsonNode::valueStream)
                .map(JsonNode::asText).reduce((some, next) -> some.equals("*") ? next : some + "," + next).orElse(""));
    }

    private static List<String> names(JsonNode list) {
        return list.valueStream().map(WrittenPolicy::name).toList();
    }

    private static void flattenList(String path, JsonNode list, JsonNode other, SortedMap<String, String> into) {
        List<String> own = names(list);
        List<String> others = names(other);
        boolean moved = Stream.of(own, others).allMatch(names -> Set.copyOf(names).size() == names.size())
                && own.stream().anyMatch(name -> others.contains(name) && others.indexOf(name) != own.indexOf(name));
        if (moved) {
            into.put(path, String.join("; ", own));
        }
        for (int i = 0; i < list.size(); i++) {
            boolean named = moved || (path.equals("forModels") && Collections.frequency(own, own.get(i)) == 1
                    && keepsName(others, i, own.get(i)));
            flatten(named ? path + "[" + own.get(i) + "]" : Paths.item(path, i), list.get(i),
                    other.path(moved ? others.indexOf(own.get(i)) : i), into);
        }
    }

    /** Whether the other list has the name at this place alone, or has neither the place nor the name. */
    private static boolean keepsName(List<String> others, int place, String name) {
        int expected = place < others.size() ? place : -1;
        return others.indexOf(name) == expected && others.lastIndexOf(name) == expected;
    }

    private static void flatten(String path, JsonNode node, JsonNode other, SortedMap<String, String> into) {
        if (node.isObject() && !node.isEmpty()) {
            node.properties().forEach(field -> flatten(Paths.child(path, field.getKey()), field.getValue(),
                    other.path(field.getKey()), into));
        } else if (node.path(0).isObject()) {
            flattenList(path, node, other, into);
        } else if (node.isValueNode()) {
            into.put(path, node.isBigDecimal() ? node.decimalValue().toPlainString() : node.asText());
        } else if (node.valueStream().anyMatch(item -> item.asText().contains(",") || item.asText().contains("\""))) {
            into.put(path, node.toString());
        } else {
            into.put(path, node.toString().replace("\"", ""));
        }
    }

    static ObjectNode tree(GlobalPolicy policy) {
        ObjectNode file = JSON.objectNode();
        if (!policy.owner().isEmpty()) {
            file.putObject("metadata").put("owner", policy.owner());
        }
        ObjectNode spec = file.putObject("spec").put("barrier", Fields.camel(policy.barrier()))
                .put("bakeTime", Durations.text(policy.bakeMillis()))
                .put("maxConcurrentRollouts", policy.maxConcurrentRollouts())
                .put("policyQuorum", Fields.camel(policy.policyQuorum()))
                .put("regionLostAfter", Durations.text(policy.regionLostAfterMillis()));
        ArrayNode waves = spec.putArray("waves");
        policy.waves().forEach(wave -> wave.stream().map(Region::value).forEach(waves.addArray()::add));
        GlobalPolicy.RollbackVoteRules rules = policy.rollbackVote();
        ObjectNode vote = spec.putObject("rollbackVote").put("quorum", Fields.camel(rules.quorum()))
                .put("alpha", number(rules.alpha())).put("alphaVote", number(rules.alphaVote()))
                .put("deadline", Durations.text(rules.deadlineMillis()))
                .put("onSilence", Fields.camel(rules.onSilence()))
                .put("untrustedRegions", rules.untrustedRegions()).put("abortScope", Fields.camel(rules.abortScope()));
        rules.needed().ifPresent(votes -> vote.putObject("quorum").put("votes", votes));
        rules.votes().forEach((region, votes) -> vote.withObjectProperty("votes").put(region.value(), votes));
        rules.veto().forEach(region -> vote.withArrayProperty("veto").add(region.value()));
        return file;
    }

    /** One document: without the policies for certain models. */
    static ObjectNode tree(RegionPolicy policy) {
        ObjectNode file = JSON.objectNode();
        file.putObject("metadata").put("region", policy.region().value()).put("owner", policy.owner());
        ObjectNode spec = file.putObject("spec");
        ObjectNode selector = spec.putObject("selector");
        policy.selector().models().forEach(model -> selector.withArrayProperty("models").add(model));
        policy.selector().tags().forEach(tag -> selector.withArrayProperty("tags").add(tag));
        ObjectNode strategy = spec.putObject("strategy").putObject(Fields.camel(policy.strategy()));
        policy.steps().forEach(step -> step(policy.strategy(), step, strategy));
        policy.monitoring().ifPresent(monitoring -> {
            if (policy.strategy() == RegionPolicy.Strategy.BLUE_GREEN && monitoring.holdbackBasisPoints() == 0) {
                strategy.put("keep", Durations.text(monitoring.durationMillis()));
            } else {
                spec.putObject("monitoring").put("holdback", percent(monitoring.holdbackBasisPoints()))
                        .put("duration", Durations.text(monitoring.durationMillis()));
            }
        });
        analysis(policy.analysis(), spec.putObject("analysis"));
        policy.agreement().tolerance()
                .ifPresent(value -> spec.withObject("/analysis/agreement").put("tolerance", number(value)));
        policy.agreement().cosine()
                .ifPresent(value -> spec.withObject("/analysis/agreement").put("cosine", number(value)));
        spec.putObject("probation").put("duration", Durations.text(policy.probation().toMillis()));
        spec.putObject("watch").put("onAlarm", Fields.camel(policy.onAlarm()));
        gates(policy.gates(), spec.putObject("gates").put("allowUrgent", policy.allowsUrgent()));
        rollback(policy.rollback(), spec.putObject("rollback"));
        spec.putObject("partition").put("onPartition", Fields.camel(policy.partition().onPartition()))
                .put("after", Durations.text(policy.partition().afterMillis()));
        accepts(policy.accepts(), spec.putObject("accepts").putObject("others"));
        policy.validation().ifPresent(validation -> validation(validation, spec.putObject("validation")));
        policy.testers()
                .forEach(tester -> spec.withArrayProperty("overrides").addObject().put("header", tester.header())
                        .put("value", tester.value()).put("arm", tester.canary() ? "canary" : "stable"));
        policy.retention().ifPresent(retention -> spec.putObject("retention").put("versions", retention.versions())
                .put("duration", Durations.text(retention.durationMillis())));
        policy.signals().forEach(rule -> spec.withObjectProperty("signals").put(Fields.camel(rule.signal()),
                Fields.camel(rule.reaction())));
        return file;
    }

    private static void step(RegionPolicy.Strategy kind, RegionPolicy.Step step, ObjectNode strategy) {
        boolean canary = kind == RegionPolicy.Strategy.CANARY;
        ObjectNode into = canary ? strategy.withArrayProperty("steps").addObject() : strategy;
        BigDecimal share = percent(step.basisPoints());
        switch (step) {
            case RegionPolicy.Step.SetWeight weight -> {
                if (canary) {
                    into.put("setWeight", share);
                } else if (kind == RegionPolicy.Strategy.AB_TEST && !into.has("weight")) {
                    into.put("weight", share);
                }
            }
            case RegionPolicy.Step.Mirror mirror -> into.put("mirror", share);
            case RegionPolicy.Step.Explore explore ->
                into.put("floor", percent(explore.least())).put("ceiling", share).put("metric", explore.metric());
            case RegionPolicy.Step.Pause pause -> {
                ObjectNode holder = canary ? into.putObject("pause") : into;
                pause.durationMillis().ifPresent(millis -> holder.put("duration", Durations.text(millis)));
            }
        }
    }

    private static void analysis(RegionPolicy.Analysis analysis, ObjectNode into) {
        into.put("interval", Durations.text(analysis.intervalMillis())).put("minSampleSize", analysis.minSampleSize())
                .put("maxDuration", Durations.text(analysis.maxDurationMillis()))
                .put("onInconclusive", Fields.camel(analysis.onInconclusive()))
                .put("onNoData", Fields.camel(analysis.onNoData()));
        into.putObject("alpha").put("rollback", number(analysis.alphaRollback()))
                .put("promote", number(analysis.alphaPromote()));
        ArrayNode metrics = into.putArray("metrics");
        analysis.metrics().forEach(metric -> metric(metric, metrics.addObject()));
    }

    private static void metric(MetricRule metric, ObjectNode into) {
        into.put("name", metric.name()).put("kind", Fields.camel(metric.kind())).put("bad", Fields.camel(metric.bad()))
                .put("share", number(metric.share())).put("critical", metric.mode() == MetricRule.Mode.CRITICAL)
                .put("dryRun", metric.mode() == MetricRule.Mode.DRY_RUN);
        metric.quantile().ifPresent(quantile -> into.put("quantile", number(quantile)));
        metric.slo().ifPresent(slo -> into.put("slo", number(slo)));
        metric.cap().ifPresent(cap -> into.put("cap", number(cap)));
        metric.labelWindowMillis().ifPresent(millis -> into.put("labelWindow", Durations.text(millis)));
        metric.rollbackBeyond().ifPresent(boundary -> boundary(boundary, into.putObject("rollbackBeyond")));
        metric.promoteWithin().ifPresent(boundary -> boundary(boundary, into.putObject("promoteWithin")));
    }

    private static void boundary(Boundary boundary, ObjectNode into) {
        into.put(switch (boundary) {
            case Boundary.Absolute absolute -> "absolute";
            case Boundary.Relative relative -> "relative";
            case Boundary.Ratio ratio -> "ratio";
            case Boundary.OddsRatio odds -> "oddsRatio";
        }, number(boundary.value()));
    }

    private static void gates(RegionPolicy.Gates gates, ObjectNode into) {
        into.putObject("approvals").put("count", gates.approvals()).put("role", Fields.camel(gates.approverRole()))
                .put("deadline", Durations.text(gates.approvalDeadlineMillis()));
        requires(gates.requiresPromoted(), "promoted", into);
        requires(gates.requiresMonitored(), "monitored", into);
        gates.maxVersionSkew().ifPresent(skew -> into.put("maxVersionSkew", skew));
        gates.windows().forEach(window -> {
            ObjectNode item = into.withArrayProperty("windows").addObject().put("kind", Fields.camel(window.kind()))
                    .put("schedule", window.schedule()).put("duration", Durations.text(window.durationMillis()))
                    .put("timeZone", window.timeZone());
            if (!window.description().isEmpty()) {
                item.put("description", window.description());
            }
        });
    }

    private static void requires(List<Region> regions, String outcome, ObjectNode gates) {
        regions.forEach(region -> gates.withArrayProperty("requires").addObject().put("region", region.value())
                .put("outcome", outcome));
    }

    private static void rollback(RegionPolicy.Rollback rollback, ObjectNode into) {
        into.putObject("recovery").put("window", Durations.text(rollback.recoveryWindowMillis()));
        if (rollback.minor().isEmpty()) {
            into.put("minor", "immediate");
        } else {
            ArrayNode shares = into.putObject("minor").putArray("gradual");
            rollback.minor().forEach(share -> shares.add(percent(share)));
        }
    }

    private static void accepts(RegionPolicy.Accepts accepts, ObjectNode into) {
        into.put("requireApproval", accepts.requireApproval());
        accepts.maxFirstWeightBasisPoints().ifPresent(share -> into.put("maxFirstWeight", percent(share)));
        accepts.minFirstPauseMillis().ifPresent(millis -> into.put("minFirstPause", Durations.text(millis)));
        accepts.maxRollbackAlpha().ifPresent(alpha -> into.put("maxRollbackAlpha", number(alpha)));
        accepts.forbidStrategies().forEach(kind -> into.withArrayProperty("forbidStrategies").add(Fields.camel(kind)));
    }

    private static void validation(RegionPolicy.Validation validation, ObjectNode into) {
        into.put("dataset", "sha256:" + validation.dataset().value());
        validation.require().forEach(need -> into.withObjectProperty("require").put(need.metric(),
                (need.least() ? ">= " : "<= ") + number(need.bound()).toPlainString()
                        + (need.metric().startsWith("latency") ? "ms" : "")));
    }

    private static BigDecimal percent(int basisPoints) {
        return number(BigDecimal.valueOf(basisPoints, 2));
    }

    private static BigDecimal number(BigDecimal value) {
        return new BigDecimal(value.stripTrailingZeros().toPlainString());
    }
}
