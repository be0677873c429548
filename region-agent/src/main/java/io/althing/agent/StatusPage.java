package io.althing.agent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.agent.analysis.MetricWords;
import io.althing.agent.analysis.Signals;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.Level;
import io.althing.canary.metric.ArmCounts;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An agent's status as JSON:
 *
 * <pre>{@code
 * {"region", "at", "index", "name"?, "role"?, "publicKey"?,
 *  "link": {"up", "silentMillis", "trouble"?},
 *  "journal": {"id", "entries", "waiting", "oldestWaitingMillis", "unwritten"},
 *  "serving": [{"model", "index", "stable"?, "canary"?: {"rollout", "version", "weightBasisPoints", "mirrored"?}, "requestsPerSecond"}],
 *  "analyses": [{"model", "rollout", "step", "weightBasisPoints", "check", "verdict", "reason", "wentBack",
 *                "stepCanary", "stepStable", "stepMillis", "awaitsFirstUser", "counted": {"users", "labels"},
 *                "path": [{"check", "logRollback", "bound", "logPromote"}],
 *                "metrics": [{"name", "kind", "mode", "bad", "quantile"?, "canary": {"n", "bad", "value"?}, "stable": {"n", "bad", "value"?},
 *                             "difference"?: {"estimate", "low", "high", "provenBeforeRange", "tooFewUsers"}}],
 *                "earlyWarning"?: {"level", "probability", "horizonChecks", "factors": [], "advice"},
 *                "anomaly": {"score", "share", "checks"},
 *                "requests"?: {"units", "findings": [{"quantity", "logEvidence", "distance"}]}}],
 *  "probations": [{"model", "version", "rollout", "previous", "until"?, "rescued", "logRollback"}],
 *  "loading": [{"model", "version", "seconds"}],
 *  "splits": [{"model", "router", "sticky"?, "state", "awaited"?, "repairs": [{"at", "found"}]}],
 *  "failing": [{"model"}], "policyFaults": [], "troubles": []}
 * }</pre>
 */
public final class StatusPage {
    private static final double LEAST_NATS = -1e9;
    private static final int MOST_POINTS = 2000;
    private static final int MOST_MODELS = 1000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private StatusPage() {}

    /** The page's text. */
    public static String json(AgentStatus status) {
        return json(status, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** The page for the region's node, which takes 1 MiB: many analyses share the points of their charts, and of many models the quietest are left out. */
    static String forNode(AgentStatus status) {
        return json(status, Math.max(2, MOST_POINTS / Math.max(1, status.analyses().size())), MOST_MODELS);
    }

    private static <T> List<T> most(List<T> all, int most, ToDoubleFunction<T> news) {
        return all.size() <= most
                ? all
                : all.stream().sorted(Comparator.comparingDouble(news).reversed()).limit(most).toList();
    }

    private static String json(AgentStatus status, int points, int models) {
        ObjectNode page = JSON.createObjectNode();
        page.put("region", status.region().value()).put("at", status.at().toString()).put("index", status.index());
        status.member().ifPresent(member -> page.put("name", member.name()).put("role", word(member.role())));
        status.publicKey().ifPresent(key -> page.put("publicKey", key));
        ObjectNode link = page.putObject("link").put("up", status.link().up()).put("silentMillis",
                status.link().silentMillis());
        status.link().trouble().ifPresent(why -> link.put("trouble", why));
        AgentStatus.JournalState journal = status.journal();
        page.putObject("journal").put("id", journal.id()).put("entries", journal.entries())
                .put("waiting", journal.waiting()).put("oldestWaitingMillis", journal.oldestWaitingMillis())
                .put("unwritten", journal.unwritten());
        ArrayNode serving = page.putArray("serving");
        Set<ModelName> judged = status.analyses().stream().map(analysis -> analysis.state().model())
                .collect(Collectors.toSet());
        most(status.serving(), models,
                actual -> judged.contains(actual.model())
                        ? Double.MAX_VALUE
                        : status.traffic().getOrDefault(actual.model(), 0.0))
                .forEach(actual -> serving(serving.addObject(), actual).put("requestsPerSecond",
                        status.traffic().getOrDefault(actual.model(), 0.0)));
        ArrayNode analyses = page.putArray("analyses");
        status.analyses().forEach(analysis -> analysis(analyses.addObject(), analysis, points));
        ArrayNode probations = page.putArray("probations");
        most(status.probations(), models, own -> (double) own.rescued())
                .forEach(version -> probation(probations.addObject(), version));
        ArrayNode loading = page.putArray("loading");
        most(status.loading(), models, own -> (double) own.elapsed().toMillis())
                .forEach(version -> loading.addObject().put("model", version.model().value())
                        .put("version", version.version().value()).put("seconds", version.elapsed().toSeconds()));
        ArrayNode splits = page.putArray("splits");
        most(status.splits(), models, own -> own.state().equals(SplitState.SEEN) ? 0 : 1)
                .forEach(split -> split(splits.addObject(), split));
        ArrayNode failing = page.putArray("failing");
        status.failing().stream().limit(models).forEach(model -> failing.addObject().put("model", model.value()));
        ArrayNode faults = page.putArray("policyFaults");
        status.policyFaults().forEach(faults::add);
        ArrayNode troubles = page.putArray("troubles");
        status.troubles().forEach(troubles::add);
        return page.toString();
    }

    private static void split(ObjectNode node, AgentStatus.Split split) {
        node.put("model", split.model().value()).put("router", split.router().name());
        if (split.router().stickiness() != RouterCapabilities.Stickiness.UNKNOWN) {
            node.put("sticky", split.router().stickiness() == RouterCapabilities.Stickiness.BY_UNIT);
        }
        node.put("state", word(split.state().stage()));
        if (!split.state().awaited().isEmpty()) {
            node.put("awaited", split.state().awaited());
        }
        ArrayNode repairs = node.putArray("repairs");
        split.state().repairs()
                .forEach(repair -> repairs.addObject().put("at", repair.at().toString()).put("found", repair.found()));
    }

    private static void probation(ObjectNode node, AgentStatus.Probationer own) {
        node.put("model", own.model().value()).put("version", own.probation().version().value())
                .put("rollout", own.probation().rollout().value()).put("previous", own.previous().value())
                .put("rescued", own.rescued()).put("logRollback", own.evidence().toDouble());
        own.probation().until().ifPresent(until -> node.put("until", until.toString()));
    }

    private static ObjectNode serving(ObjectNode node, ActualWeights actual) {
        node.put("model", actual.model().value()).put("index", actual.index());
        actual.stable().ifPresent(stable -> node.put("stable", stable.value()));
        actual.canary().ifPresent(share -> {
            ObjectNode canary = node.putObject("canary").put("rollout", share.rollout().value())
                    .put("version", share.version().value()).put("weightBasisPoints", share.weightBasisPoints());
            if (share.mirrored()) {
                canary.put("mirrored", true);
            }
        });
        return node;
    }

    private static void analysis(ObjectNode node, AgentStatus.Analysis analysis, int points) {
        AnalysisState state = analysis.state();
        node.put("model", state.model().value()).put("rollout", state.rollout().value()).put("step", state.step())
                .put("weightBasisPoints", state.weightBasisPoints()).put("check", state.evidence().check())
                .put("verdict", word(state.result()))
                .put("reason", state.words()).put("figures", state.figures()).put("wentBack", analysis.wentBack())
                .put("stepCanary", state.stepCanary()).put("stepStable", state.stepStable())
                .put("stepMillis", state.stepAge().toMillis())
                .put("awaitsFirstUser", state.waiting().awaitsFirstUser());
        node.putObject("counted").put("users", analysis.counted().users()).put("labels", analysis.counted().labels());
        ArrayNode path = node.putArray("path");
        thinned(analysis.path(), points).forEach(point -> path.addObject().put("check", point.check())
                .put("logRollback", finite(point.logRollback())).put("bound", point.bound())
                .put("logPromote", finite(point.logPromote())));
        ArrayNode metrics = node.putArray("metrics");
        for (AgentStatus.Metric metric : analysis.metrics()) {
            ObjectNode its = metrics.addObject().put("name", metric.rule().name())
                    .put("kind", word(metric.rule().kind())).put("mode", word(metric.rule().mode()))
                    .put("bad", word(metric.rule().bad()));
            metric.rule().quantile().ifPresent(quantile -> its.put("quantile", quantile));
            arm(its.putObject("canary"), metric, metric.counts().canary());
            arm(its.putObject("stable"), metric, metric.counts().stable());
            MetricWords.distortion(metric).ifPresent(words -> its.put("distortion", words));
            double cap = MetricWords.cap(metric.rule());
            metric.effect().ifPresent(effect -> its.putObject("difference")
                    .put("estimate", Math.clamp(effect.estimateValue(), -cap, cap))
                    .put("low", Math.clamp(effect.lowValue(), -cap, cap))
                    .put("high", Math.clamp(effect.highValue(), -cap, cap))
                    .put("provenBeforeRange", Signals.aheadOfInterval(metric))
                    .put("tooFewUsers", analysis.differences().stream()
                            .anyMatch(same -> same.rule().equals(metric.rule()) && Signals.unsettled(same))));
        }
        outlook(node, analysis.outlook());
        ObjectNode signals = node.putObject("signals");
        Signals.of(analysis.differences(), analysis.outlook())
                .forEach((signal, words) -> signals.put(word(signal), words));
    }

    private static List<AgentStatus.Point> thinned(List<AgentStatus.Point> path, int most) {
        return path.size() <= most
                ? path
                : IntStream.range(0, most).mapToObj(i -> path.get(i * (path.size() - 1) / (most - 1))).toList();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void outlook(ObjectNode node, AgentStatus.Outlook outlook) {
        outlook.warning().ifPresent(warning -> {
            ObjectNode its = node.putObject("earlyWarning")
                    .put("level", warning.level().name().toLowerCase(Locale.ROOT))
                    .put("probability", warning.probability()).put("horizonChecks", warning.horizonChecks());
            warning.factors().forEach(its.putArray("factors")::add);
            its.put("advice", warning.advice());
        });
        node.putObject("anomaly").put("score", outlook.anomaly().score()).put("share", outlook.anomaly().share())
                .put("checks", outlook.anomaly().checks());
        outlook.requests().ifPresent(requests -> {
            ArrayNode findings = node.putObject("requests").put("units", requests.units()).putArray("findings");
            requests.findings().forEach(finding -> findings.addObject().put("quantity", finding.quantity())
                    .put("logEvidence", finite(finding.logEvidence())).put("distance", finding.distance()));
        });
    }

    /** JSON has no infinity; a wealth of nothing is shown as a very small one. */
    private static double finite(double nats) {
        return Math.max(nats, LEAST_NATS);
    }

    private static void arm(ObjectNode node, AgentStatus.Metric metric, ArmCounts counts) {
        node.put("n", counts.n()).put("bad", counts.bad());
        if (metric.rule().kind() != MetricRule.Kind.RATE && metric.distortion().isEmpty()) {
            Level.of(AnalysisSettings.metric(metric.rule()).kind(), counts)
                    .ifPresent(value -> node.put("value", value));
        }
    }
}
