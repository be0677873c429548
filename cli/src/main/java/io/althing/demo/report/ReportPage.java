package io.althing.demo.report;

import io.althing.client.EventStream.Occurred;
import io.althing.demo.step.EvidenceLog;
import io.althing.demo.step.Timeline;
import io.althing.demo.traffic.Sample;
import io.althing.registry.command.Event.RollbackVoteSettled;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report as the template {@code demo.jte} shows it. */
public final class ReportPage {
    private final DemoReport report;
    private final List<Sample> samples;
    private final Instant from;
    private final Instant to;

    ReportPage(DemoReport report) {
        this.report = report;
        this.samples = report.traffic().all();
        Instant now = Instant.now();
        Instant firstEvent = report.timeline().all().stream().findFirst().map(Timeline::at).orElse(now);
        this.from = samples.isEmpty() ? firstEvent : samples.getFirst().answeredAt();
        this.to = samples.isEmpty() ? now : samples.getLast().answeredAt();
    }

    /** The demo's last line. */
    public String summary() {
        return report.lastLine();
    }

    /** A step with its place and how long it took. */
    public record Step(int number, StepReport report, String seconds) {
        /** Whether it held, in a word. */
        public String standing() {
            return report.passed() ? "held" : "failed";
        }

        /** The word's style. */
        public String style() {
            return report.passed() ? "good" : "bad";
        }
    }

    /** The steps in their order. */
    public List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        report.steps().forEach(
                step -> steps.add(new Step(steps.size() + 1, step, decimal("%.1f", step.milliseconds() / 1000.0))));
        return steps;
    }

    /** Whether any user was answered. */
    public boolean hasAnswers() {
        return !samples.isEmpty();
    }

    /** Who answered, a chart for each region. */
    public List<String> shares() {
        ShareChart chart = new ShareChart(samples, from, to);
        return report.regions().stream().map(chart::share).toList();
    }

    /** How often each version was right over time. */
    public String accuracy() {
        return new ShareChart(samples, from, to).accuracy();
    }

    /** One version's answers. */
    public record Version(String name, String color, long answers, long right, String accuracy) {}

    /** The story's versions. */
    public List<Version> versions() {
        return Palette.VERSIONS.stream().map(version -> {
            List<Sample> answers = report.traffic().by(version).toList();
            long right = answers.stream().filter(Sample::correct).count();
            return new Version(version, Palette.version(version), answers.size(), right,
                    decimal("%.1f", answers.isEmpty() ? 0 : 100.0 * right / answers.size()));
        }).toList();
    }

    /** Requests of users. */
    public long requests() {
        return report.traffic().size();
    }

    /** Those without an answer. */
    public long failed() {
        return report.traffic().failed();
    }

    /** The evidence against the bad version as a chart; empty if it was never rolled out. */
    public String evidence() {
        return report.story().badRollout().map(rollout -> {
            Map<String, List<EvidenceLog.Point>> byRegion = new LinkedHashMap<>();
            report.regions().forEach(r -> byRegion.put(r.value(), report.evidence().of(rollout, r.value())));
            return Charts.evidence(byRegion);
        }).orElse("");
    }

    /** A chart under its title. */
    public record Chart(String title, String svg) {}

    /** Harm by region and metric, canary beside stable, while the bad version was rolled out. */
    public List<Chart> arms() {
        return report.story().badRollout().stream()
                .flatMap(rollout -> report.regions().stream().flatMap(region -> arms(rollout, region))).toList();
    }

    private Stream<Chart> arms(String rollout, Region region) {
        return report.evidence().harm(rollout, region.value()).stream()
                .collect(Collectors.groupingBy(EvidenceLog.Harm::metric, TreeMap::new, Collectors.toList())).entrySet()
                .stream()
                .map(harm -> new Chart(region + ", " + plainly(harm.getKey()), Charts.arms(harm.getValue())));
    }

    private static String plainly(String metric) {
        return switch (metric) {
            case "error_rate" -> "requests that failed";
            case "accuracy" -> "answers that were wrong";
            default -> metric;
        };
    }

    /** What the regions decided, by which rule, and how they voted. */
    public record Vote(String result, String rule, String chart) {}

    /** The vote on the bad version, if there was one. */
    public Optional<Vote> vote() {
        return report.timeline().find(RollbackVoteSettled.class, _ -> true).stream().findFirst()
                .map(Timeline.Seen::event).map(settled -> new Vote(settled.result().name().toLowerCase(Locale.ROOT),
                        settled.counts().rule(), Charts.tally(settled.counts())));
    }

    /**
     * Something that happened.
     *
     * @param kind its style: vote, alarm, forward or nothing
     * @param entry its place in the audit log
     */
    public record Event(String seconds, String kind, String words, String entry) {}

    /** What happened, in order. */
    public List<Event> events() {
        return report.timeline().all().stream().flatMap(event -> Timeline.sentence(event).stream()
                .map(line -> new Event(
                        decimal("%+.2f", Duration.between(from, Timeline.at(event)).toMillis() / 1000.0), kind(event),
                        line, event.id().replaceFirst("\\..*", ""))))
                .toList();
    }

    private static String kind(Occurred event) {
        return switch (event.type()) {
            case "rollback-vote-opened", "vote-cast", "rollback-vote-settled" -> "vote";
            case "region-rolled-back", "version-quarantined", "candidate-rejected" -> "alarm";
            case "region-advanced", "policy-set-activated", "rollout-moved" -> "forward";
            default -> "";
        };
    }

    private static String decimal(String format, double number) {
        return String.format(Locale.ROOT, format, number);
    }
}
