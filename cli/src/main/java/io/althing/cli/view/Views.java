package io.althing.cli.view;

import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.answer.TargetStatus;
import io.althing.answer.TokenStatus;
import io.althing.client.TextTable;
import io.althing.history.Period;
import io.althing.history.SuccessRate;
import io.althing.page.People;
import io.althing.page.Words;
import io.althing.registry.CanaryShare;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.ServingTarget;
import io.althing.registry.access.AccessToken;
import io.althing.registry.policy.Finding;
import io.althing.registry.values.Actor;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** How the registry's resources look to a person. */
public final class Views {
    /** Of a digest in a table. */
    public static final int SHOWN_DIGITS = 12;
    private static final Set<Finding> SIGNALS = Set.of(Finding.DRIFT, Finding.ANOMALY, Finding.EARLY_WARNING,
            Finding.RISK);
    /** The waits that concern a region which has promoted. */
    private static final Set<String> AFTER_PROMOTION = Set.of("unconfirmed", "open-rollback-vote");

    private Views() {}

    public static void tokens(List<TokenStatus> tokens, PrintWriter out) {
        TextTable table = new TextTable("NAME", "KIND", "ROLES", "LIMITED TO", "EXPIRES", "LAST USED HERE", "SHA-256");
        for (TokenStatus token : tokens) {
            AccessToken row = token.row();
            table.row(row.holder(), word(row.kind()), roles(row.roles()), orDash(row.limits().map(Views::limits)),
                    row.expires().map(Instant::toString).orElse("never"), orDash(token.lastUsedHere()),
                    shortDigest(row.sha256()));
        }
        table.print(out, "nobody has a token that all nodes know; `althing token issue NAME` gives one");
    }

    public static String roles(List<Actor.Role> roles) {
        return roles.isEmpty() ? "viewer" : join(roles.stream().map(Views::word).toList());
    }

    private static String limits(Actor.Limits limits) {
        return (limits.models().isEmpty() ? "all models" : join(limits.models()))
                + (limits.regions().isEmpty() ? "" : " in " + join(limits.regions()));
    }

    /** Those of one model. */
    public static void targets(List<TargetStatus> targets, PrintWriter out) {
        TextTable table = new TextTable("REGION", "STABLE", "CANARY", "WEIGHT", "CONFIRMED");
        targets.forEach(s -> table.row(s.region(), orDash(s.stable()), orDash(s.canary().map(CanaryShare::version)),
                share(s), actual(s.target())));
        table.print(out, "no region serves it");
        ProbationLines.print(targets, out);
        targets.forEach(s -> s.unmet().orElse(List.of()).forEach(lack -> out.println("warning: " + lack)));
    }

    /**
     * @param freezes those that have not ended
     * @param rolledBack whether the version of a rollout that succeeded has been rolled back since
     */
    public static void rollouts(List<Rollout> rollouts, List<Freeze> freezes, Predicate<Rollout> rolledBack,
            PrintWriter out) {
        TextTable table = new TextTable("ROLLOUT", "MODEL", "VERSION", "KIND", "STATE", "POLICY SET", "REQUESTED BY",
                "WHY");
        rollouts.forEach(
                r -> table.row(r.id(), r.model(), r.version(), word(r.kind()),
                        rolledBack.test(r) ? word(State.ROLLED_BACK) : state(r, freezes), r.policySet(),
                        People.of(r.requestedBy(), r.requesters()),
                        (rolledBack.test(r) ? "after it had succeeded: " : "") + r.why()));
        table.print(out, "no rollouts; `althing rollout start MODEL VERSION` requests one");
    }

    private static String state(Rollout rollout, List<Freeze> freezes) {
        return rollout.state() == State.RUNNING
                ? Words.state(rollout.state(), rollout.scope(),
                        region -> freezes.stream().anyMatch(freeze -> freeze.covers(rollout.model(), region)))
                : word(rollout.state());
    }

    public static void rolloutHead(Rollout rollout, PrintWriter out) {
        out.println("rollout " + rollout.id() + ": " + rollout.model() + " " + rollout.version() + " "
                + inWords(rollout.state())
                + (rollout.why().isEmpty() ? "" : " (" + rollout.why() + ")"));
        rollout.commit().ifPresent(commit -> out.println("requested by commit " + commit(commit)));
        boolean awaited = rollout.state().analysed()
                && rollout.urgency().filter(urgency -> !urgency.granted()).isPresent();
        rollout.urgency().filter(urgency -> awaited || urgency.granted())
                .ifPresent(urgency -> out.println("urgent: " + urgency.requestedBy()
                        + (awaited ? " asks" : " asked") + " that all users get the version at once ("
                        + urgency.reason() + ")"));
        if (awaited || rollout.state() == State.AWAITING_APPROVAL) {
            out.println("somebody else approves it with `althing rollout approve " + rollout.id() + "`");
        }
    }

    public static void rollout(RolloutStatus whole, RolloutShares shares, PrintWriter out) {
        rolloutHead(whole.rollout(), out);
        TextTable table = new TextTable("REGION", "PHASE", "WEIGHT", "STEP", "PASSED", "RECOVERY", "WAITS FOR");
        whole.parts().forEach(p -> table.row(p.region(), word(p.phase()), shares.text(p), step(p.step()),
                step(p.passed()), word(p.recovery()), waitsFor(whole, p)));
        table.print(out, "it has no regions");
        whole.onProbation().ifPresent(regions -> out.println("on probation in " + join(regions)));
        for (RegionRollout part : whole.parts()) {
            List<String> signals = part.findings().stream().filter(SIGNALS::contains).map(Views::word).toList();
            if (!signals.isEmpty()) {
                out.println("signals of " + part.region() + ": " + join(signals));
            }
        }
    }

    private static String waitsFor(RolloutStatus whole, RegionRollout part) {
        Optional<RolloutStatus.Wait> wait = Optional.ofNullable(whole.waits().get(part.region()));
        return switch (part.phase()) {
            case PROMOTED ->
                wait.filter(its -> AFTER_PROMOTION.contains(its.rule())).map(RolloutStatus.Wait::detail).orElse("");
            case ROLLED_BACK ->
                wait.filter(its -> its.rule().equals("unconfirmed")).map(its -> its.detail() + "; ").orElse("")
                        + part.why();
            // the line above the table has the rollout's reason
            case WAITING, CANARY,
                    MONITORING ->
                wait.map(its -> its.rule().equals("not-running") ? its.briefly() : its.detail()).orElse("");
        };
    }

    private static String step(int step) {
        return step < 0 ? "-" : Integer.toString(step);
    }

    /** @param none what to say if there are no periods */
    public static void history(List<Period> periods, String none, PrintWriter out) {
        TextTable table = new TextTable("REGION", "VERSION", "USERS", "FROM", "TO", "REQUESTED BY", "APPROVED BY",
                "AUDIT ENTRY", "WHY");
        periods.forEach(p -> table.row(p.region(), p.version(),
                p.to().isPresent() ? "up to " + percent(p.highestWeightBasisPoints()) : percent(p.weightBasisPoints()),
                p.from(), orDash(p.to()), p.requestedBy(), orDash(join(p.approvedBy())), p.auditIndex(), p.why()));
        table.print(out, none);
    }

    public static void successRates(List<SuccessRate> rates, PrintWriter out) {
        TextTable table = new TextTable("MODEL", "REGION", "ROLLOUTS SUCCEEDED",
                "ROLLBACKS WITHIN 1 S, USERS RECOVERED");
        rates.forEach(r -> table.row(r.model(), r.region().map(Region::value).orElse("all"), rate(r.rollouts()),
                rate(r.rollbacks())));
        table.print(out, "no rollout ended and no region rolled back in this time; --days N looks further back");
    }

    private static String rate(SuccessRate.Rate rate) {
        return rate.all() == 0
                ? "none"
                : rate.good() + " of " + rate.all() + " (aim " + rate.aimPercent().toPlainString() + " %: "
                        + word(rate.verdict()).replace('-', ' ') + ")";
    }

    public static void regions(List<RegionStatus> regions, PrintWriter out) {
        serving(regions, Integer.MAX_VALUE, out);
        regions.forEach(region -> region.advice().ifPresent(out::println));
        silentAgents(regions, out);
    }

    /** With more rows than that, only those with a canary or without a confirmation, and each region's counts. */
    public static void serving(List<RegionStatus> regions, int rows, PrintWriter out) {
        List<TargetStatus> all = regions.stream().flatMap(region -> region.serving().stream()).toList();
        TextTable table = new TextTable("REGION", "MODEL", "STABLE", "CANARY", "WEIGHT", "CONFIRMED");
        Consumer<TargetStatus> row = s -> table.row(s.region(), s.model(), orDash(s.stable()),
                orDash(s.canary().map(CanaryShare::version)), share(s), actual(s.target()));
        if (all.size() + regions.stream().mapToInt(Views::moreQuiet).sum() > rows) {
            all.stream().filter(target -> !target.quiet())
                    .sorted(Comparator.comparing(TargetStatus::confirmed).thenComparing(TargetStatus::model))
                    .limit(rows)
                    .forEach(row);
            table.print(out, "no model has a canary, a fault or an unconfirmed change");
            regions.forEach(region -> out.println(region.region() + " serves "
                    + (region.served().size() + moreQuiet(region)) + " models, "
                    + (region.serving().stream().filter(target -> target.quiet() && target.stable().isPresent()).count()
                            + moreQuiet(region))
                    + " without a canary or a fault"));
            out.println("`althing status --all` lists every model");
            return;
        }
        for (RegionStatus region : regions) {
            if (region.serving().isEmpty()) {
                table.row(region.region(), "-", "-", "-", "-", "-");
            }
            region.serving().forEach(row);
        }
        table.print(out, "no regions");
        ProbationLines.print(all, out);
    }

    private static int moreQuiet(RegionStatus region) {
        return region.moreQuiet().orElse(0);
    }

    /** A region confirms without its silent agents, so its confirmation says nothing of their users. */
    public static void silentAgents(List<RegionStatus> regions, PrintWriter out) {
        regions.forEach(region -> region.agents().advice().forEach(out::println));
    }

    private static String actual(ServingTarget target) {
        // a region that is to serve nothing keeps the fault of its target before
        String stop = target.confirmed() ? "yes; could not" : "not yet; cannot";
        return target.fault()
                .map(fault -> (target.stable().isPresent() ? "cannot" : stop) + " serve " + fault.version() + ": "
                        + fault.why())
                .orElse(target.confirmed()
                        ? "yes"
                        : "not yet" + (target.lingering().isEmpty()
                                ? ""
                                : "; users may still get " + join(target.lingering())));
    }

    /** The beginning of the commit's id, which suffices to find it. */
    public static String commit(GitCommit commit) {
        return commit.value().substring(0, Math.min(commit.value().length(), SHOWN_DIGITS));
    }

    public static String percent(int basisPoints) {
        return BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros().toPlainString() + " %";
    }

    /** What goes before the weight of the target's canary. */
    public static String upTo(TargetStatus target) {
        return target.bandit().orElse(false) ? "up to " : "";
    }

    private static String share(TargetStatus target) {
        return upTo(target) + target.canary()
                .map(canary -> (canary.mirrored() ? "copies of " : "") + percent(canary.weightBasisPoints()))
                .orElse(percent(0));
    }

    /** A reason may come from a commit message. */
    public static String oneLine(String text) {
        return text.replaceAll("\\s*\\R\\s*", " ");
    }

    /** A constant as the API spells it. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static String join(Collection<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    public static String orDash(Optional<?> value) {
        return value.map(Object::toString).orElse("-");
    }

    public static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }

    public static String orNone(String text) {
        return text.isEmpty() ? "no region yet" : text;
    }

    public static String shortDigest(Sha256 digest) {
        return digest.value().substring(0, SHOWN_DIGITS) + "…";
    }

    /** What follows a rollout's name to tell its state. */
    private static String inWords(State state) {
        return switch (state) {
            case AWAITING_APPROVAL -> "waits for approval";
            case SUCCEEDED_PARTLY -> "succeeded in part";
            case ROLLING_BACK -> "is being rolled back";
            case ROLLED_BACK -> "is rolled back";
            case RECOVERED -> "is rolled back, and users are well";
            case ESCALATED -> "needs a person";
            case ABORTED -> "was aborted";
            case SUCCEEDED -> "succeeded";
            case RUNNING, PAUSED, MONITORING -> "is " + state;
        };
    }
}
