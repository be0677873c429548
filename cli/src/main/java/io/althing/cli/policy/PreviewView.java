package io.althing.cli.policy;

import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.page.Words;
import io.althing.policy.RolloutPreview;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.policy.Windows;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Actor;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * A preview of a rollout in words.
 *
 * @param approval who must approve first
 * @param everywhere after which time every region has the version at the earliest
 * @param notes what else holds a region up, or follows
 */
record PreviewView(String approval, List<Row> regions, List<Metric> metrics, String everywhere, List<String> notes,
        List<String> warnings) {
    private static final String NEVER = "never within a year";

    /** One region. Times are the least, from now on. */
    record Row(int wave, String region, String starts, String steps, String everybody) {}

    record Metric(String region, String metric, String usersPerSecond, String goodPasses, String badFails) {}

    static PreviewView of(RolloutPreview.Situation now) {
        List<RolloutPreview.Part> parts = RolloutPreview.of(now);
        var notes = new ArrayList<String>();
        var warnings = new ArrayList<String>();
        var metrics = new ArrayList<Metric>();
        for (RolloutPreview.Part part : parts) {
            String region = part.policy().region().value();
            notes(part, now).forEach(note -> notes.add(region + " " + note));
            if (part.compared()) {
                if (!now.usersPerSecond().isEmpty() && !now.usersPerSecond().containsKey(part.policy().region())) {
                    warnings.add(region + ": no traffic is known, so the times leave out its analysis;"
                            + " --rps N assumes some");
                }
                part.analysis().warnings(part.policy()).forEach(warning -> warnings.add(region + ": " + warning));
                part.analysis().metrics().forEach(metric -> metrics.add(new Metric(region, metric.rule().name(),
                        rate(now.usersPerSecond().getOrDefault(part.policy().region(), 0.0)),
                        time(metric.passes()), time(metric.fails()))));
            }
        }
        List<Row> rows = parts.stream().map(part -> new Row(part.wave(), part.policy().region().value(),
                since(now.at(), part.starts()), steps(part), since(now.at(), part.done()))).toList();
        Instant last = parts.stream().map(RolloutPreview.Part::done).max(Instant::compareTo).orElse(now.at());
        return new PreviewView(approval(parts), rows, metrics, since(now.at(), last), notes, warnings);
    }

    private static String approval(List<RolloutPreview.Part> parts) {
        List<RegionPolicy.Gates> gates = parts.stream().map(part -> part.policy().gates())
                .filter(gate -> gate.approvals() > 0).toList();
        int people = gates.stream().mapToInt(RegionPolicy.Gates::approvals).max().orElse(0);
        int admins = gates.stream().filter(gate -> gate.approverRole() == Actor.Role.ADMIN)
                .mapToInt(RegionPolicy.Gates::approvals).max().orElse(0);
        String who = admins == 0
                ? people(people, "approver")
                : people(admins, "admin")
                        + (people > admins ? " and " + people(people - admins, "approver") : "");
        long deadline = gates.stream().mapToLong(RegionPolicy.Gates::approvalDeadlineMillis).min().orElse(0);
        return people == 0
                ? "nobody has to approve"
                : who
                        + " must approve within " + Words.duration(Duration.ofMillis(deadline))
                        + "; the requester does not count";
    }

    private static String people(int count, String role) {
        return count + (count == 1 ? " person" : " people") + " with the role " + role;
    }

    private static String rate(double users) {
        return new BigDecimal(users, new MathContext(2)).stripTrailingZeros().toPlainString();
    }

    private static String since(Instant now, Instant then) {
        return then.equals(Instant.MAX) ? NEVER : Words.duration(Duration.between(now, then));
    }

    private static String time(Optional<Duration> needed) {
        return needed.map(Words::duration).orElse("more than 90 days");
    }

    private static String steps(RolloutPreview.Part part) {
        RegionPolicy policy = part.policy();
        if (!part.compared()) {
            return "100 % at once: it serves no other version to compare with";
        }
        var steps = new ArrayList<String>();
        for (OptionalInt at = Policies.nextWeightStep(policy, -1); at.isPresent(); at = Policies
                .nextWeightStep(policy, at.getAsInt())) {
            int step = at.getAsInt();
            String share = switch (policy.steps().get(step)) {
                case RegionPolicy.Step.SetWeight weight -> Views.percent(weight.basisPoints());
                case RegionPolicy.Step.Mirror mirror -> "copies of " + Views.percent(mirror.basisPoints());
                case RegionPolicy.Step.Explore explore -> Views.percent(explore.least()) + " to "
                        + Views.percent(explore.basisPoints()) + " by " + explore.metric();
                case RegionPolicy.Step.Pause pause -> throw new IllegalStateException("a pause gives no traffic");
            };
            Optional<Duration> stay = Optional.ofNullable(part.analysis().steps().get(step));
            boolean last = Policies.nextWeightStep(policy, step).isEmpty();
            steps.add(share + (last ? "" : " for " + time(stay))
                    + (Policies.waitsForPerson(policy, step) ? " and until a person promotes" : ""));
        }
        return String.join(", ", steps);
    }

    private static List<String> notes(RolloutPreview.Part part, RolloutPreview.Situation now) {
        RegionPolicy policy = part.policy();
        var notes = new ArrayList<String>();
        if (!policy.gates().requires().isEmpty()) {
            notes.add("starts after "
                    + policy.gates().requires().stream().map(Object::toString).collect(Collectors.joining(", ")));
        }
        policy.validation().ifPresent(validation -> notes.add("first has the version answer recorded requests: "
                + validation.require().stream().map(need -> need.metric() + (need.least() ? " >= " : " <= ")
                        + need.bound().toPlainString() + (need.metric().startsWith("latency") ? " ms" : ""))
                        .collect(Collectors.joining(", "))));
        if (!now.having().contains(policy.region())) {
            window(policy.gates().windows(), now.at()).ifPresent(notes::add);
        }
        policy.monitoring().filter(
                after -> part.compared()).ifPresent(
                        after -> notes.add("then keeps the version before for "
                                + Words.duration(Duration.ofMillis(after.durationMillis()))
                                + (after.holdbackBasisPoints() == 0
                                        ? ""
                                        : " with " + Views.percent(after.holdbackBasisPoints())
                                                + " of its users, to compare")));
        return notes;
    }

    /** The closed time that is now, or the next. */
    private static Optional<String> window(List<Window> windows, Instant now) {
        Optional<Instant> from = Windows.closed(windows, now).isPresent()
                ? Optional.of(now)
                : Windows.closes(windows, now);
        return from.flatMap(begin -> Windows.closed(windows, begin).map(closed -> "takes no steps "
                + (begin.equals(now) ? "now" : "from " + begin) + " until "
                + until(RolloutPreview.opened(windows, begin))
                + (closed.description().isEmpty() ? "" : " (" + closed.description() + ")")));
    }

    private static String until(Instant opens) {
        return opens.equals(Instant.MAX) ? "further notice" : opens.toString();
    }

    int print(ClusterOptions cluster) {
        if (cluster.json()) {
            cluster.write(JsonNodes.tree(this));
        } else {
            print(cluster.out());
        }
        cluster.out().flush();
        return ExitCode.OK;
    }

    private void print(PrintWriter out) {
        out.println(approval);
        TextTable table = new TextTable("WAVE", "REGION", "STARTS AFTER", "STEPS", "EVERYBODY AFTER");
        regions.forEach(row -> table.row(row.wave(), row.region(), row.starts(), row.steps(), row.everybody()));
        table.print(out, "no regions");
        if (metrics.isEmpty()) {
            out.println(
                    "how long the analysis takes is told only for a canary with a promoteWithin and traffic; --rps N assumes some");
        } else {
            TextTable analysis = new TextTable("REGION", "METRIC", "USERS/S", "A GOOD VERSION PASSES AFTER",
                    "A BAD ONE FAILS AFTER");
            metrics.forEach(metric -> analysis.row(metric.region(), metric.metric(), metric.usersPerSecond(),
                    metric.goodPasses(), metric.badFails()));
            analysis.print(out, "");
        }
        notes.forEach(out::println);
        warnings.forEach(warning -> out.println("warning: " + warning));
        out.println("every region has the version after " + everywhere + " at the earliest, if people act at once");
    }
}
