package io.althing.backup;

import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.access.Subscription;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The entries that a restore appends to a backup's log before any node runs. They are ordinary commands of the actor {@code restore}. */
final class Amendments {
    private static final Actor RESTORE = new Actor("restore", Actor.Kind.SERVICE, Optional.empty(),
            List.of(Actor.Role.ADMIN, Actor.Role.OPERATOR, Actor.Role.NODE, Actor.Role.CONTROLLER), "offline",
            Optional.empty());
    /** More than any cluster writes, so an index taken from the clock is above all that a lost log, or an earlier restore, has reached. */
    private static final long INDEXES_A_MILLISECOND = 100;

    private final VerifiedState state;
    private final RegistryState rows;
    private final Restore.Plan plan;
    private final Instant now;
    private final long backupIndex;
    private final String reason;
    private final List<String> notes = new ArrayList<>();
    private long index;

    Amendments(VerifiedState state, Manifest backup, Restore.Plan plan, Instant now) {
        this.state = state;
        this.rows = state.rows();
        this.plan = plan;
        this.now = now;
        this.backupIndex = state.index();
        this.reason = "restored from backup " + backup.name() + " of " + backup.entries() + " entries: "
                + plan.reason();
        long seen = plan.fences().values().stream().flatMap(List::stream).mapToLong(FenceStore.Fence::highestIndex)
                .reduce(backupIndex, Math::max);
        this.index = Math.max(seen, now.toEpochMilli() * INDEXES_A_MILLISECOND);
    }

    /**
     * @param keys the public keys of the agents that the restore prepares
     * @return what was changed, and what a person has to look at
     */
    List<String> apply(Map<Region, String> keys) {
        rows.all(Table.MEMBERS, "").forEach(old -> record(old, Command.MembershipChange.REMOVED));
        plan.seeds().forEach(seed -> record(seed, Command.MembershipChange.VOTER_MADE));
        keys.forEach(this::key);
        webhooks();
        List<Rollout> unfinished = unfinished();
        List<Left> left = left();
        List<Left> back = left.stream().filter(one -> one.to().isPresent()).toList();
        List<Restore.Version> abandoned = back.stream().map(Left::version).distinct().toList();
        // a rollback of the stable version ends its canary, which could then no longer be quarantined
        Predicate<Restore.Version> canary = canaries(unfinished)::contains;
        quarantineNamed(canary);
        abandoned.forEach(version -> quarantine(version, "an agent went back from it after the backup"));
        back.stream().flatMap(one -> dispute(one).stream()).distinct().forEach(notes::add);
        // no region can go to a quarantined version, and one that no region would return to cannot be quarantined
        Predicate<Restore.Version> goal = version -> back.stream().anyMatch(one -> one.wentTo(version));
        quarantineNamed(goal.or(canary).negate());
        // of a region's agents, the one that went furthest back has the last word
        back.stream().sorted(Comparator.comparingLong(this::goalLastServed).reversed()).forEach(this::follow);
        quarantineNamed(goal);
        left.stream().filter(one -> one.to().isEmpty()).forEach(this::follow);
        end(unfinished, abandoned);
        rows.all(Table.TARGETS, "").stream().map(ServingTarget::model).distinct()
                .forEach(model -> require(new Command.RenewTargets(model, reason)));
        plan.fences().forEach((region, fences) -> fences.forEach(fence -> compare(region, fence)));
        return List.copyOf(notes);
    }

    private void record(Genesis.Member member, Command.MembershipChange change) {
        require(new Command.RecordMembership(member.node(), member.region(), member.peer(), change, reason));
    }

    private void key(Region region, String key) {
        List<String> known = rows.get(Table.REGIONS, region.value()).orElseThrow().publicKeys();
        if (plan.secrets().isEmpty()) {
            require(new Command.SetRegionKeys(region, List.of(key)));
        } else if (!known.contains(key)) {
            require(new Command.SetRegionKeys(region, List.of(key, known.getFirst())));
        }
        List<String> valid = rows.get(Table.REGIONS, region.value()).orElseThrow().publicKeys();
        if (!valid.getFirst().equals(key)) {
            notes.add(region + " has two valid keys, and its new directory has the former one. If its agents have that"
                    + " one too: althing region key " + region + " --undo. If they have the new one, copy it to keys/"
                    + region + ".key in --secrets, and restore again");
        } else if (valid.size() > 1) {
            notes.add("a former key of " + region + " is valid beside its new one. Once its agents have the new one:"
                    + " althing region key " + region + " --finish");
        }
    }

    /** A cluster with new secrets may be a rehearsal, so it gets neither the address nor the secret of a webhook. */
    private void webhooks() {
        for (Subscription.Stored stored : rows.all(Table.SUBSCRIPTIONS, "")) {
            Subscription webhook = stored.subscription();
            String named = "MLflow's " + webhook + " (" + webhook.id() + ")";
            if (plan.secrets().isEmpty()) {
                require(new CatalogCommand.PutWebhook(webhook.withheld(false, Optional.empty()), "", 0));
                notes.add(named + " is disabled. To enable it, update it with its status, url"
                        + (webhook.secret().isPresent() ? " and secret" : ""));
            } else if (webhook.active()) {
                notes.add(named + " is active, and its receiver will be called. For a rehearsal, use --new-secrets");
            }
        }
    }

    /** A region left its stable version after the backup, for one that it had served before or for none. */
    private record Left(Region region, Restore.Version version, Optional<VersionId> to) {
        boolean wentTo(Restore.Version other) {
            return version.model().equals(other.model()) && to.equals(Optional.of(other.id()));
        }
    }

    private List<Left> left() {
        List<Left> left = new ArrayList<>();
        plan.fences().forEach((region, fences) -> fences.stream()
                .filter(fence -> fence.highestIndex() > backupIndex && isEarlier(region, fence))
                .forEach(fence -> stable(fence.model(), region)
                        .filter(version -> !fence.stable().equals(Optional.of(version)))
                        .ifPresent(version -> left
                                .add(new Left(region, new Restore.Version(fence.model(), version), fence.stable())))));
        return left;
    }

    /** An agent that drops an old canary takes the target's index before it has loaded the target's stable version. */
    private Optional<String> dispute(Left left) {
        ModelName model = left.version().model();
        List<String> served = plan.fences().getOrDefault(left.region(), List.of()).stream()
                .filter(fence -> fence.model().equals(model)).flatMap(fence -> fence.stable().stream())
                .map(VersionId::value).distinct().sorted().toList();
        return served.size() < 2
                ? Optional.empty()
                : Optional.of("the agents of " + left.region() + " differ on " + model + ": they serve "
                        + String.join(" and ", served)
                        + ". If one only missed a rollout, restore again without its fences");
    }

    private long goalLastServed(Left left) {
        return rows.get(Table.SERVED, Table.key(left.version().model(), left.region(), left.to().orElseThrow()))
                .map(Served::lastIndex).orElse(0L);
    }

    private boolean isEarlier(Region region, FenceStore.Fence fence) {
        return fence.stable().map(version -> rows.all(Table.SERVED, fence.model() + "/").stream()
                .anyMatch(served -> served.region().equals(region) && served.version().equals(version)
                        && !served.retired())
                && !wasTakenBack(fence.model(), version, region)
                && unfinished().stream().noneMatch(r -> r.model().equals(fence.model()) && r.version().equals(version)))
                .orElse(true);
    }

    /** A region comes back to such a version by a second try, which says nothing against the version that it leaves. */
    private boolean wasTakenBack(ModelName model, VersionId version, Region region) {
        return isQuarantined(model, version) || rows.get(Table.LAST_ROLLBACKS, Table.key(model, region))
                .filter(last -> last.version().equals(version)).isPresent();
    }

    private boolean isQuarantined(ModelName model, VersionId version) {
        return rows.get(Table.VERSIONS, Table.key(model, version)).flatMap(ModelVersion::quarantine).isPresent();
    }

    private void follow(Left left) {
        ModelName model = left.version().model();
        Optional<VersionId> target = stable(model, left.region());
        if (target.equals(left.to()) || target.isEmpty()) {
            return;
        }
        if (left.to().isEmpty()) {
            require(new Command.StopServing(model, List.of(left.region()), reason));
            notes.add(left.region() + " stopped serving " + model + " after the backup, and does not serve it now");
        } else if (ask(new Command.RollbackModel(model, target, left.to(), List.of(left.region()), reason)).isEmpty()
                && !plan.rolledBack().contains(new Restore.Version(model, target.get()))) {
            notes.add(left.region() + " also went back past " + model + " " + target.get()
                    + ". To keep that from all regions, restore again with --rolled-back " + model + ":"
                    + target.get());
        }
    }

    /** The rollouts' versions that are stable in none of their regions. */
    private List<Restore.Version> canaries(List<Rollout> rollouts) {
        return rollouts.stream().filter(rollout -> regions(rollout, part -> serves(part.region(), rollout)).isEmpty())
                .map(rollout -> new Restore.Version(rollout.model(), rollout.version())).toList();
    }

    private void quarantineNamed(Predicate<Restore.Version> which) {
        plan.rolledBack().stream().filter(which).forEach(version -> quarantine(version, "named by --rolled-back"));
    }

    private void quarantine(Restore.Version version, String why) {
        if (rows.get(Table.VERSIONS, Table.key(version.model(), version.id())).isEmpty()) {
            throw UserError.usage("--rolled-back: the backup has no " + version + "; correct it, or leave it out");
        }
        ask(new Command.RollbackModel(version.model(), Optional.of(version.id()), Optional.empty(), List.of(), reason));
        List<Region> stuck = rows.all(Table.TARGETS, version.model() + "/").stream()
                .filter(target -> target.names(version.id())).map(ServingTarget::region).toList();
        notes.add(version + (isQuarantined(version.model(), version.id())
                ? " is rolled back and quarantined: " + why
                : " is served nowhere: " + why + ". It is not quarantined, so any rollout can bring it back;"
                        + " remove its Rollout file before `policy watch` runs"));
        if (!stuck.isEmpty()) {
            require(new Command.StopServing(version.model(), stuck, reason));
            notes.add(stuck + " had no other version of " + version.model() + ", and will serve none");
        }
    }

    private List<Rollout> unfinished() {
        return Rollout.current(rows).filter(rollout -> rollout.state().active() || rollout.state().analysed()).toList();
    }

    /**
     * The rollbacks and stops may have ended some of them.
     *
     * @param abandoned versions that were rolled back because of the fences
     */
    private void end(List<Rollout> atBackup, List<Restore.Version> abandoned) {
        Map<RolloutId, List<Region>> aborted = new HashMap<>();
        for (Rollout rollout : unfinished()) {
            List<Region> remaining = regions(rollout, part -> part.phase() != RegionRollout.Phase.ROLLED_BACK);
            if (ask(new Command.AbortRollout(rollout.id(), reason)).isEmpty()) {
                aborted.put(rollout.id(), remaining);
            }
        }
        for (Rollout rollout : atBackup) {
            var version = new Restore.Version(rollout.model(), rollout.version());
            boolean named = plan.rolledBack().contains(version);
            List<Region> serving = regions(rollout, part -> serves(part.region(), rollout));
            String kept = serving.isEmpty() ? "" : ". " + serving + " will serve it all the same";
            List<Region> remaining = aborted.get(rollout.id());
            if (remaining != null) {
                notes.add("the rollout of " + version + " is aborted, since the backup does not know its end" + kept
                        + (named ? "" : warning(rollout).orElseGet(() -> secondTry(rollout, remaining))));
            } else if (!named && !abandoned.contains(version)) {
                notes.add("the rollout of " + version + " is ended by a rollback or stop above" + kept
                        + warning(rollout).orElse(""));
            }
        }
    }

    /** What speaks against the rollout's version. */
    private Optional<String> warning(Rollout rollout) {
        String quarantined = isQuarantined(rollout.model(), rollout.version()) ? ". It is quarantined" : "";
        String keepOut = quarantined + ". To keep it from all regions, restore again with --rolled-back "
                + rollout.model() + ":" + rollout.version();
        List<Region> harmed = regions(rollout, this::wentBack);
        if (!harmed.isEmpty()) {
            return Optional.of(". It was rolled back in " + harmed + keepOut);
        }
        if (rollout.rollbackVote().flatMap(id -> rows.get(Table.ROLLBACK_VOTES, id.value()))
                .filter(vote -> vote.result() == RollbackVote.Result.UNDECIDED).isPresent()) {
            return Optional.of(". A vote on its rollback had no result" + keepOut);
        }
        return Optional.of(quarantined).filter(text -> !text.isEmpty());
    }

    /** @param remaining the regions that had not left the rollout when it was aborted */
    private String secondTry(Rollout rollout, List<Region> remaining) {
        List<RegionRecord> all = rows.all(Table.REGIONS, "");
        List<Region> scope = all.stream().filter(region -> !region.paused()).map(RegionRecord::region)
                .filter(remaining::contains).toList();
        String regions = scope.size() == all.size()
                ? ""
                : " --regions " + scope.stream().map(Region::value).collect(Collectors.joining(","));
        return scope.stream().allMatch(region -> serves(region, rollout))
                ? ""
                : ". To try again: althing rollout start " + rollout.model() + " " + rollout.version() + regions;
    }

    /** Whether the region left the rollout for harm, or one of its agents has rolled the canary back. */
    private boolean wentBack(RegionRollout part) {
        return part.recovery() != RegionRollout.Recovery.NONE || rows.get(Table.AGENTS, part.region().value()).stream()
                .flatMap(agents -> agents.members().stream())
                .anyMatch(member -> member.report().rolledBack().contains(part.rollout()));
    }

    private List<Region> regions(Rollout rollout, Predicate<RegionRollout> which) {
        return rows.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream().filter(which).map(RegionRollout::region)
                .toList();
    }

    private boolean serves(Region region, Rollout rollout) {
        return stable(rollout.model(), region).equals(Optional.of(rollout.version()));
    }

    private void compare(Region region, FenceStore.Fence fence) {
        Optional<VersionId> target = stable(fence.model(), region);
        fence.stable().filter(version -> !target.equals(fence.stable())).ifPresent(version -> notes.add(region
                + " serves "
                + fence.model() + " " + version + " now, and will serve " + target
                        .map(next -> next + ". If that was rolled back meanwhile, restore again with --rolled-back "
                                + fence.model() + ":" + next)
                        .orElse("no version of it, at the latest after a restart of its agent"
                                + newName(fence.model(), version))));
    }

    /** A version that the backup has cannot get other files, and a new name would evade its quarantine. */
    private String newName(ModelName model, VersionId version) {
        return rows.get(Table.VERSIONS, Table.key(model, version)).isPresent()
                ? ""
                : ". Register it under a new version name, since the agent keeps the files that it has loaded as "
                        + version + ", and roll it out";
    }

    private Optional<VersionId> stable(ModelName model, Region region) {
        return rows.get(Table.TARGETS, Table.key(model, region)).flatMap(ServingTarget::stable);
    }

    private void require(Command command) {
        ask(command).ifPresent(why -> {
            throw new UserError(ExitCode.REFUSED, "the restored registry refuses " + command + ": " + why);
        });
    }

    private Optional<Rejection> ask(Command command) {
        index++;
        return state.apply(
                new Proposal("restore/" + index, RESTORE, plan.seeds().getFirst().node(), Optional.empty(), command),
                index, now);
    }
}
