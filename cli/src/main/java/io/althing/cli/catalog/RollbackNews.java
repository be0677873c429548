package io.althing.cli.catalog;

import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.answer.TakenBack;
import io.althing.answer.TargetStatus;
import io.althing.answer.VersionStatus;
import io.althing.cli.view.Views;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.catalog.Tag;
import io.althing.registry.rules.catalog.GovernedAlias;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.althing.time.Poll;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What an emergency rollback or an abort came to: who is rid of the version, and who is not and why. */
public final class RollbackNews {
    /** Regions confirm within a second; one that takes so long needs a look. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration BETWEEN = Duration.ofMillis(200);
    /** Asking again does not change these answers. */
    private static final Set<Integer> REFUSED = Set.of(401, 403, 404);

    private final ApiClient client;
    private final ModelName model;
    private final long start;

    /** Make it once the change is answered: the regions' time to confirm begins here. */
    public RollbackNews(ApiClient client, ModelName model) {
        this(client, model, System.nanoTime());
    }

    private RollbackNews(ApiClient client, ModelName model, long start) {
        this.start = start;
        this.client = client;
        this.model = model;
    }

    /** @param back the answer to the command */
    public void print(TakenBack back, PrintWriter out) {
        List<Region> unchanged = back.unchanged().orElse(List.of());
        List<Region> changed = back.regions().stream().filter(region -> !unchanged.contains(region)).toList();
        out.println(what(back) + " rolled back" + (changed.isEmpty() ? "" : " in " + Views.join(changed))
                + (unchanged.isEmpty() ? "" : ", without a change of traffic in " + Views.join(unchanged))
                + "; audit entry " + Views.orDash(back.auditIndex()));
        back.segments().orElse(List.of()).forEach(segment -> out.println("the segment " + segment
                + " had the same files and is rolled back too: althing model show " + segment));
        back.displaced().orElse(List.of())
                .forEach(other -> out.println("this also ends rollout " + other.rollout() + " of " + other.version()
                        + " in " + Views.join(other.regions())
                        + ". If you still want that version there, it needs a new rollout"));
        back.remaining().orElse(List.of()).forEach(region -> out.println(region + " still serves " + what(back)
                + ": it has served no other version that never failed. To serve nothing there: " + stop(region)));
        out.flush();
    }

    private String what(TakenBack back) {
        return model + back.version().map(version -> " " + version).orElse("");
    }

    /** Waits a little for the regions' word, names those that do not give it, and tells what the others serve. */
    public Withdrawal afterRollback(TakenBack back, PrintWriter out) throws InterruptedException {
        Withdrawal own = printLate(what(back), target -> back.regions().contains(target.region())
                || back.version().filter(version -> leaves(target, version)).isPresent(), _ -> false, out);
        back.version().ifPresent(version -> printAliases(version, out));
        return own.and(ofSegments(back, out))
                .and(back.remaining().orElse(List.of()).isEmpty() ? Withdrawal.DONE : Withdrawal.KEPT);
    }

    /** Names the regions that do not confirm for a segment that followed a rollback or a stop. */
    Withdrawal ofSegments(TakenBack answer, PrintWriter out) throws InterruptedException {
        Withdrawal all = Withdrawal.DONE;
        for (ModelName name : answer.segments().orElse(List.of())) {
            String check = ". To check: althing model show " + name;
            Optional<List<TargetStatus>> read = new RollbackNews(client, name, start).awaited(any -> true);
            all = all.and(read.map(targets -> confirmation(targets, _ -> true)).orElse(Withdrawal.UNCONFIRMED));
            read.ifPresentOrElse(
                    targets -> late(targets, any -> true).forEach(target -> out.println(target.region()
                            + " has not confirmed it yet for the segment " + name
                            + ", whose users may still get the same version" + check)),
                    () -> out.println("the confirmations for the segment " + name + " could not be read" + check));
        }
        out.flush();
        return all;
    }

    /** Like {@link #afterRollback} after an abort, also for regions outside the rollout that have yet to leave its version. */
    public Withdrawal afterAbort(Rollout rollout, PrintWriter out) throws InterruptedException {
        VersionId version = rollout.version();
        List<Region> begun = begun(rollout);
        Withdrawal result = printLate(model + " " + version,
                target -> begun.contains(target.region()) || leaves(target, version),
                target -> rollout.scope().contains(target.region()) && target.hasStable(version), out);
        // a request for more regions that never began takes nothing back
        if (!begun.isEmpty() || !stableSomewhere(version)) {
            printAliases(version, out);
        }
        return result;
    }

    /** The regions that took a step of the rollout; all of its regions if that cannot be read. */
    private List<Region> begun(Rollout rollout) {
        List<Region> idle = read("/v1/rollouts/" + rollout.id()).filter(ApiResponse::ok)
                .map(answer -> answer.as(RolloutStatus.class).regions(part -> part.step() < 0)).orElse(List.of());
        return rollout.scope().stream().filter(region -> !idle.contains(region)).toList();
    }

    private boolean stableSomewhere(VersionId version) {
        return read("/v1/models/" + model + "/serving").filter(ApiResponse::ok).stream()
                .flatMap(answer -> answer.items(TargetStatus.class).stream())
                .anyMatch(target -> target.hasStable(version));
    }

    /** Gateways follow no alias, but a program that loads by one, or by a stage, goes on getting the version. */
    private void printAliases(VersionId version, PrintWriter out) {
        Optional<ApiResponse> all = read("/v1/models/" + model + "/aliases?pageSize=1000&consistency=local")
                .filter(ApiResponse::ok);
        if (all.isEmpty()) {
            out.println("the model's aliases could not be read. To check: althing alias list " + model);
        }
        all.stream().flatMap(answer -> answer.items(Alias.class).stream())
                .filter(alias -> alias.version().equals(version)).map(alias -> alias.name().value())
                .forEach(name -> out.println("the alias " + name + " still points to " + version
                        + ". " + howToMove(name)));
        all.flatMap(_ -> read("/v1/models/" + model + "/versions/" + version + "?consistency=local"))
                .filter(answer -> answer.ok()
                        && answer.as(VersionStatus.class).declaredStage() == DeclaredStage.PRODUCTION)
                .ifPresent(staged -> out.println(version
                        + " still has MLflow's stage Production. If programs load by it, change the stage with an MLflow client"));
        out.flush();
    }

    private String howToMove(String alias) {
        return read("/v1/models/" + model + "/tags/" + GovernedAlias.TAG + "?consistency=local").filter(ApiResponse::ok)
                .filter(tag -> tag.as(Tag.class).value().equals(alias))
                .map(governed -> "It moves when another version is rolled out")
                .orElse("If programs load by it: althing alias set " + model + " " + alias + " VERSION");
    }

    private static boolean leaves(TargetStatus target, VersionId version) {
        return !target.target().names(version) && target.target().actual()
                .filter(actual -> List.of(actual.stable(), actual.canary()).contains(Optional.of(version))).isPresent();
    }

    /**
     * Like {@link #afterRollback} after a stop, whose answer leaves out the regions that were told to stop before.
     *
     * @param asked empty for every region
     */
    Withdrawal afterStop(List<String> asked, PrintWriter out) throws InterruptedException {
        return printLate(model.value(), target -> asked.isEmpty() || asked.contains(target.region().value()),
                _ -> false,
                out);
    }

    /** @param keeps tells a target that keeps the version against the command's purpose */
    private Withdrawal printLate(String what, Predicate<TargetStatus> regions, Predicate<TargetStatus> keeps,
            PrintWriter out)
            throws InterruptedException {
        Optional<List<TargetStatus>> targets = awaited(regions);
        if (targets.isEmpty()) {
            out.println("the regions' confirmations could not be read, so users may still get " + what
                    + ". To check: althing model show " + model);
            out.flush();
            return Withdrawal.UNCONFIRMED;
        }
        late(targets.get(), regions).forEach(target -> out.println(target.region()
                + " has not confirmed it yet"
                + fault(target).map(fault -> ": it " + fault + ". To serve nothing there: " + stop(target.region()))
                        .orElse(" and may still serve " + what
                                + ": look at its agent, then at `althing region list`")));
        var now = new TreeMap<String, List<String>>();
        List<TargetStatus> confirmed = targets.get().stream().filter(TargetStatus::confirmed).toList();
        confirmed.forEach(target -> fault(target).ifPresentOrElse(fault -> out.println(target.region() + " " + fault),
                () -> now.computeIfAbsent(versions(target), _ -> new ArrayList<>()).add(target.region().value())));
        now.forEach((version, where) -> out.println("serving " + version + " now: " + String.join(", ", where)));
        out.flush();
        printQuarantined(targets.get().stream().filter(regions), out);
        if (confirmed.stream().anyMatch(target -> target.stable().isEmpty())) {
            SegmentCommands.pathOf(model.value()).flatMap(this::read).filter(ApiResponse::ok).ifPresent(segment -> out
                    .println("where the segment serves nothing, " + segment.as(Segment.class).model()
                            + " answers its users"));
        }
        read("/v1/regions?models=&consistency=local").filter(ApiResponse::ok).ifPresentOrElse(
                all -> Views.silentAgents(all.items(RegionStatus.class), out),
                () -> out.println("whether an agent is silent could not be read. To check: althing region list"));
        out.flush();
        return targets.get().stream().anyMatch(keeps) ? Withdrawal.KEPT : confirmation(targets.get(), regions);
    }

    private static Withdrawal confirmation(List<TargetStatus> targets, Predicate<TargetStatus> regions) {
        return late(targets, regions).findAny().isEmpty() ? Withdrawal.DONE : Withdrawal.UNCONFIRMED;
    }

    /** An abort returns to the version before, whatever is known of it by now. */
    private void printQuarantined(Stream<TargetStatus> targets, PrintWriter out) {
        targets.flatMap(target -> target.stable().stream()).distinct()
                .forEach(
                        version -> QuarantineWarning.why(client, model, version, out::println)
                                .ifPresent(why -> out.println("warning: users get " + model + " " + version
                                        + ", which is quarantined (" + why + "). To see where: althing model show "
                                        + model)));
    }

    /** A region that is to serve nothing keeps the fault of its target before. */
    private static Optional<String> fault(TargetStatus target) {
        return target.target().fault().filter(_ -> target.stable().isPresent())
                .map(fault -> "cannot serve " + fault.version() + ": " + fault.why());
    }

    static String versions(TargetStatus target) {
        String stable = target.stable().map(VersionId::value).orElse("nothing");
        return target.canary().filter(canary -> !canary.mirrored() && canary.weightBasisPoints() > 0)
                .map(canary -> canary.weightBasisPoints() == BasisPoints.FULL && Views.upTo(target).isEmpty()
                        && target.stable().isPresent()
                                ? canary.version() + " (" + stable + " stays loaded)"
                                : stable + " and " + canary.version() + " at " + Views.upTo(target)
                                        + BasisPoints.percent(canary.weightBasisPoints()))
                .orElse(stable);
    }

    private String stop(Region region) {
        return "althing model stop " + model + " --regions " + region + " --reason TEXT";
    }

    private static Stream<TargetStatus> late(List<TargetStatus> targets, Predicate<TargetStatus> regions) {
        return targets.stream().filter(target -> regions.test(target) && !target.confirmed());
    }

    /** The targets as last read, once the regions have confirmed theirs or the time is over; empty if no node told them. */
    private Optional<List<TargetStatus>> awaited(Predicate<TargetStatus> regions) throws InterruptedException {
        List<List<TargetStatus>> told = new ArrayList<>();
        Poll.every(BETWEEN).atMost(PATIENCE.minusNanos(System.nanoTime() - start)).until(() -> {
            Optional<ApiResponse> answer = read("/v1/models/" + model + "/serving");
            answer.filter(ApiResponse::ok).ifPresent(page -> told.add(page.items(TargetStatus.class)));
            return answer.filter(refusal -> REFUSED.contains(refusal.status())).isPresent()
                    || (!told.isEmpty() && late(told.getLast(), regions).findAny().isEmpty());
        });
        return told.reversed().stream().findFirst();
    }

    /** Empty if no node answers: the rollback is done all the same. */
    private Optional<ApiResponse> read(String path) {
        try {
            return Optional.of(client.send(ApiRequest.get(path)));
        } catch (UserError e) {
            return Optional.empty();
        }
    }
}
