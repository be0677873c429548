package io.althing.console.rollout;

import io.althing.console.action.Preview;
import io.althing.console.action.RegionButton;
import io.althing.console.action.RegionChoice;
import io.althing.console.action.RollbackButtons;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.StoryLine;
import io.althing.history.Difference;
import io.althing.history.LogEntry;
import io.althing.history.RollbackReport;
import io.althing.page.People;
import io.althing.page.Words;
import io.althing.registry.Clock;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.rollout.Approvals;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One rollout: where it stands in each region and why, what the analyses say, the votes, and its story.
 *
 * @param recall empty once its version is renamed or deleted
 * @param approvable whether it waits for the approval of people with the reader's roles, and the reader has neither requested nor approved it
 * @param quarantined whether its version is
 * @param ballots its rollback votes, the newest first
 * @param approvers the roles whose approval it waits for
 * @param waivable the regions that a person can let go on without a result of their analysis
 * @param onAbort what an abort by the reader would change, and {@code abortLosses} as {@link Preview#abortLosses} has them
 * @param refusal why the reader's approval would be refused
 * @param onStart the regions that get no canary, the freezes, and what its beginning would end of the rollout before
 * @param fate what became of its version, if that no longer has the name
 */
public record RolloutPage(PageLayout layout, Optional<RollbackButtons> recall, List<RegionButton> exits, Reach reach,
        Journey journey, boolean approvable, boolean quarantined,
        List<Actor.Role> approvers, Promotion promotion, List<Region> waivable, String onAbort, String abortLosses,
        String onReject,
        String refusal, String onStart, String onResume,
        List<Figures> figures, List<Ballot> ballots,
        Optional<Difference> difference, List<Difference.Replaced> replaced, List<Shares> shares,
        List<StoryLine> story, Optional<RollbackReport> rollback, Optional<StoryLine.Link> fate) {
    private static final String WITHOUT_EVIDENCE = "{\"withoutEvidence\":true}";
    private static final String PROMOTE_FULL = "Promote in full";
    private static final String APPROVE_FULL = "Approve full promotion";
    private static final String REJECT_FULL = "Reject full promotion";

    public RolloutPage {
        exits = List.copyOf(exits);
        waivable = List.copyOf(waivable);
        replaced = List.copyOf(replaced);
        approvers = List.copyOf(approvers);
        figures = List.copyOf(figures);
        ballots = List.copyOf(ballots);
        shares = List.copyOf(shares);
        story = List.copyOf(story);
    }

    /** What a rollback of the rollout's version has left to do. */
    public enum Reach {
        SERVED, MAY_RETURN, GONE;

        static Reach of(RegistryState state, Rollout rollout) {
            VersionId version = rollout.version();
            List<ServingTarget> targets = state.all(Table.TARGETS, rollout.model() + "/");
            if (!(rollout.state().ended() || rollout.state() == Rollout.State.ROLLED_BACK)
                    || targets.stream()
                            .anyMatch(target -> target.names(version) || target.lingering().contains(version))) {
                return SERVED;
            }
            boolean hadUsers = state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                    .anyMatch(part -> part.step() >= 0
                            || state.get(Table.SERVED, Table.key(rollout.model(), part.region(), version)).isPresent());
            return hadUsers && state.get(Table.VERSIONS, Table.key(rollout.model(), version))
                    .filter(row -> Segments.quarantine(state, row).isEmpty()).isPresent() ? MAY_RETURN : GONE;
        }
    }

    /** @param entries of the audit log that tell of the vote */
    public record Ballot(RollbackVote vote, List<Vote> votes, List<Long> entries) {
        public Ballot {
            votes = List.copyOf(votes);
            entries = List.copyOf(entries);
        }

        static Stream<Ballot> of(RegistryState state, RollbackVoteId id, List<LogEntry> story) {
            return state.get(Table.ROLLBACK_VOTES, id.value()).stream()
                    .map(vote -> new Ballot(vote, state.all(Table.VOTES, id + "/"),
                            story.stream().filter(entry -> StoryLine.votes(entry).anyMatch(id::equals))
                                    .map(LogEntry::auditIndex).toList()));
        }
    }

    /** Buttons that make sense now, by what they are called in the API. */
    public List<Action> actions() {
        Rollout.State state = journey.rollout().state();
        String path = "/v1/rollouts/" + journey.rollout().id() + "/";
        boolean operates = may(Actor.Role.OPERATOR);
        var actions = new ArrayList<>(usual(state, path, operates));
        // the abort stays last
        actions.addAll(Math.max(0, actions.size() - 1), urgent(path, operates).toList());
        return actions;
    }

    private Stream<Action> urgent(String path, boolean operates) {
        Rollout rollout = journey.rollout();
        if (rollout.urgencyAwaited().isPresent()) {
            return Stream.of(
                    new Action(APPROVE_FULL, path + "approve", approvable, "comment", "{\"meaning\":\"approve\"}",
                            "go"),
                    new Action(REJECT_FULL, path + "approve", may(Actor.Role.APPROVER), "comment",
                            "{\"meaning\":\"reject\"}", ""));
        }
        return Stream.of(new Action(PROMOTE_FULL, path + "promote", operates, "reason", "{\"full\":true}", ""))
                .filter(_ -> rollout.state().analysed() && !rollout.urgent());
    }

    private List<Action> usual(Rollout.State state, String path, boolean operates) {
        return switch (state) {
            case AWAITING_APPROVAL -> List.of(
                    new Action("Approve", path + "approve", approvable, "comment", "{\"meaning\":\"approve\"}",
                            "go"),
                    new Action("Reject", path + "approve", may(Actor.Role.APPROVER), "comment",
                            "{\"meaning\":\"reject\"}", ""),
                    new Action("Abort", path + "abort", operates, "reason", "{}", ""));
            case RUNNING -> Stream.of(List.of(new Action("Pause", path + "pause", operates, "reason", "{}", "")),
                    promotion.actions(path + "promote", operates),
                    List.of(new Action("Abort", path + "abort", operates, "reason", "{}", "stop")))
                    .flatMap(List::stream).toList();
            case PAUSED -> Stream.of(new Action("Resume", path + "resume", operates, "reason", "{}", "go"),
                    new Action("Resume without evidence", path + "resume", operates, "reason", WITHOUT_EVIDENCE, ""),
                    new Action("Abort", path + "abort", operates, "reason", "{}", "stop"))
                    .filter(action -> !waivable.isEmpty() || !action.body().equals(WITHOUT_EVIDENCE)).toList();

            case MONITORING -> List.of(new Action("Switch back", path + "abort", operates, "reason", "{}",
                    "stop"));
            case ROLLING_BACK, ROLLED_BACK, SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ESCALATED, ABORTED -> List.of();
        };
    }

    public boolean needsReason(Action action) {
        return promotion.opensWindows(action) || List.of("Reject", PROMOTE_FULL, REJECT_FULL).contains(action.name());
    }

    /** The choices that the action's dialog offers, by their names in the API. */
    public String options(Action action) {
        return action.name().equals(PROMOTE_FULL) && quarantined ? "despiteQuarantine" : "";
    }

    private boolean may(Actor.Role role) {
        return layout.has(role) && layout.reaches(journey.rollout());
    }

    /** Who may press the buttons that the reader may not. */
    public List<String> whoMay() {
        Rollout rollout = journey.rollout();
        List<String> notes = new ArrayList<>();
        if (!approvable && !approvers.isEmpty()) {
            notes.add("Approval needs the role " + approvers.stream().map(Words::of).collect(Collectors.joining(" or "))
                    + " for this model and its regions, and somebody who has neither requested nor approved this rollout.");
        }
        if (!may(Actor.Role.OPERATOR) && !actions().isEmpty()) {
            notes.add("Steering this rollout needs the role operator for " + rollout.model() + " in "
                    + rollout.scope().stream().map(Object::toString).collect(Collectors.joining(", ")) + ".");
        }
        if (reach != Reach.GONE && !recall.map(RollbackButtons::allowed).orElse(true)) {
            notes.add("A rollback needs the role operator for " + rollout.model() + " in at least one region.");
        }
        recall.filter(own -> reach == Reach.MAY_RETURN && !own.regions().isEmpty())
                .ifPresent(own -> notes.add(own.withoutQuarantine(rollout.model(), rollout.version())));
        recall.flatMap(RollbackButtons::main).filter(main -> !notes.isEmpty()).ifPresent(
                main -> notes.add("For a segment, the roles must also hold for its main model " + main + "."));
        return notes;
    }

    /** What the action's dialog is about. An approver may press it on the overview, which has no more than the version's name. */
    public String subject(Action action) {
        Rollout rollout = journey.rollout();
        return rollout.model() + " " + rollout.version() + (action.path().endsWith("/approve")
                ? " in " + Sentences.names(rollout.scope())
                        + replaced.stream()
                                .map(before -> ", in place of " + before.version() + " (" + before.regions() + ")")
                                .collect(Collectors.joining())
                        + ". Requested by " + People.requester(rollout)
                        + (rollout.reason().isEmpty() ? "" : ": " + rollout.reason())
                : "");
    }

    /** What the dialog says before the action is sent; empty if its name says enough. */
    public String effect(Action action) {
        String allUsers = "All users get " + journey.rollout().version()
                + " at once, without further steps, pauses or waves. Probation still applies. ";
        if (action.name().equals(PROMOTE_FULL)) {
            return allUsers + "First it needs the approvals that the policies ask for.";
        }
        if (action.name().equals(APPROVE_FULL)) {
            return (allUsers + refusal).strip();
        }
        if (action.name().equals(REJECT_FULL)) {
            return "The rollout goes on in its steps.";
        }
        if (action.path().endsWith("/abort")) {
            return onAbort;
        }
        if (action.path().endsWith("/pause")) {
            return "No region is given a further step. A step that was ordered before is still carried out, as when"
                    + " its version is still loading; only taking the version back prevents that.";
        }
        if (action.path().endsWith("/promote")) {
            return promotion.effect(action);
        }
        if (action.name().equals("Reject")) {
            return onReject;
        }
        if (action.name().equals("Approve")) {
            return ((journey.rollout().urgent() ? "This rollout is urgent. " + allUsers : "") + onStart + refusal)
                    .strip();
        }
        String regions = waivable.stream().map(Region::value).collect(Collectors.joining(", "));
        if (!action.path().endsWith("/resume")) {
            return "";
        }
        if (waivable.isEmpty()) {
            return onResume.strip();
        }
        return (action.body().equals(WITHOUT_EVIDENCE)
                ? "All users in " + regions + " may get " + journey.rollout().version()
                        + " without a result of the analysis. Proven harm rolls it back only until the last step or a monitoring ends, which may be at once."
                : "The analysis in " + regions + " goes on measuring.") + onResume;
    }

    /** The revision on the page, for what a person decides by what it shows; empty for a stop, and for an approval, which counts beside those of others. */
    public String seen(Action action) {
        return action.path().endsWith("/abort") || action.path().endsWith("/pause")
                || action.path().endsWith("/approve")
                        ? ""
                        : Long.toString(journey.rollout().revision());
    }

    /**
     * A button that asks for a word and sends it.
     *
     * @param allowed whether the reader's roles allow it
     * @param field where the reader's words go; empty if it asks for none
     * @param body what is sent besides, as JSON
     * @param style "go", "stop" or nothing
     */
    public record Action(String name, String path, boolean allowed, String field, String body, String style) {}

    public static Optional<RolloutPage> of(RegistryState state, RolloutId id, PageLayout layout) {
        return state.get(Table.ROLLOUTS, id.value())
                .map(rollout -> of(state, rollout, layout.about(state, rollout.model())));
    }

    private static String waived(RegistryState state, Rollout rollout) {
        String regions = InconclusiveDecisions.waived(state, rollout).stream().map(Region::value)
                .collect(Collectors.joining(", "));
        return regions.isEmpty()
                ? ""
                : " " + regions + " may already go on without evidence, so all users there may get " + rollout.version()
                        + " at once.";
    }

    private static RolloutPage of(RegistryState state, Rollout rollout, PageLayout layout) {
        Clock now = StepGates.clock(state, Instant.now());
        var preview = new Preview(state, layout.actor());
        Optional<RollbackButtons> recall = state.get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                .map(version -> RollbackButtons.of(state, rollout.model(), layout).with(preview, rollout.model(),
                        rollout.version()));
        boolean awaits = rollout.state() == Rollout.State.AWAITING_APPROVAL || rollout.urgencyAwaited().isPresent();
        boolean approvable = awaits && layout.reaches(rollout)
                && Approvals.wanted(state, rollout).stream().anyMatch(layout.actor()::has)
                && Approvals.involved(rollout).noneMatch(layout.actor().people()::contains);
        return new RolloutPage(layout, recall,
                recall.map(own -> RegionButton.exits(preview, rollout, own)).orElse(List.of()),
                Reach.of(state, rollout), Journey.of(state, rollout, now, layout.agents()),
                approvable, !quarantine(state, rollout).isEmpty(),
                awaits ? Approvals.wanted(state, rollout) : List.of(),
                Promotion.of(state, rollout, now), InconclusiveDecisions.waivable(state, rollout, now.time()),
                preview.abort(rollout), preview.abortLosses(rollout), preview.reject(rollout),
                approvable ? quarantine(state, rollout) + preview.refusedApproval(rollout) : "",
                unserved(state, rollout) + atOnce(state, rollout) + preview.nextRollout(rollout.model(),
                        state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                                .filter(RegionRollout::open).map(RegionRollout::region).toList()),
                waived(state, rollout) + preview.resumption(rollout.id()), List.of(),
                ballots(state, rollout, List.of()),
                Difference.of(state, rollout), Difference.replaced(state, rollout), List.of(), List.of(),
                Optional.empty(), Optional.empty());
    }

    private static String atOnce(RegistryState state, Rollout rollout) {
        return RegionChoice.withoutCanary(state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                .filter(part -> part.open() && !part.unjudged(rollout.version())
                        && RegionChoice.atOnce(ModelPolicies.of(state, rollout, part)))
                .map(RegionRollout::region));
    }

    private static String unserved(RegistryState state, Rollout rollout) {
        String regions = state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream().filter(RegionRollout::open)
                .map(RegionRollout::region)
                .filter(region -> state.get(Table.TARGETS, Table.key(rollout.model(), region))
                        .flatMap(ServingTarget::stable).isEmpty())
                .map(Region::value).collect(Collectors.joining(", "));
        return regions.isEmpty()
                ? ""
                : "This model is not served in " + regions + ", so all its users there get " + rollout.version()
                        + " at once, without a canary. ";
    }

    /** The request has overridden it, which an approver must know. */
    private static String quarantine(RegistryState state, Rollout rollout) {
        return state.get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                .flatMap(version -> Segments.quarantine(state, version))
                .map(why -> rollout.version() + " is quarantined (" + why
                        + "), and this rollout gives it to users all the same. ")
                .orElse("");
    }

    /** The state names only the last vote; the story has those before it. */
    public static List<Ballot> ballots(RegistryState state, Rollout rollout, List<LogEntry> story) {
        return Stream.concat(rollout.rollbackVote().stream(), story.reversed().stream().flatMap(StoryLine::votes))
                .distinct().flatMap(id -> Ballot.of(state, id, story))
                .filter(ballot -> ballot.vote().rollout().equals(rollout.id())).toList();
    }

    public RolloutPage with(List<Figures> live, List<Ballot> votes, List<Shares> traffic, List<StoryLine> happened,
            Optional<RollbackReport> report, Optional<StoryLine.Link> renamed) {
        return new RolloutPage(layout, recall, exits, reach, journey, approvable, quarantined, approvers, promotion,
                waivable,
                onAbort, abortLosses,
                onReject, refusal, onStart, onResume, live,
                votes, difference, replaced, traffic, happened, report, renamed);
    }
}
