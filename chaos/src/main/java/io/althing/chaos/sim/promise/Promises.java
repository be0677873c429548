package io.althing.chaos.sim.promise;

import io.althing.audit.TreeHead;
import io.althing.chaos.promise.Promise;
import io.althing.chaos.promise.RegionCheck;
import io.althing.chaos.promise.Rows;
import io.althing.chaos.promise.Watch;
import io.althing.chaos.sim.log.LogWatch;
import io.althing.chaos.sim.log.SimReplica;
import io.althing.chaos.sim.time.Agenda;
import io.althing.codec.ProposalCodec;
import io.althing.registry.StateDelta;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.store.Applier;
import io.althing.store.LogRecord;
import io.althing.store.Receipt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Every promise, and who must be told what for it to be checked. */
public final class Promises implements LogWatch {
    private final Agenda agenda;
    private final ProposalCodec proposals;
    private final Breaches breaches;
    private final TimeCheck time;
    private final RequestCheck requests;
    private final RevisionCheck revisions;
    private final SpeakerCheck speakers;
    private final RolloutCheck rollouts;
    private final ServingCheck serving;
    private final Watch watch;
    /** The state after each entry, built from its events: a replica applies whole batches, so it cannot show that. */
    private final Rows state = new Rows();
    private final Registry evolution = new Registry((key, statement, signature) -> false);
    private final Map<Long, Standing> standings = new HashMap<>();
    private final List<LogRecord> log = new ArrayList<>();
    private final Map<Long, Applier.Result> results = new HashMap<>();
    private Optional<Happened> latest = Optional.empty();

    /** Where a replica must stand at an index. */
    private record Standing(Sha256 chain, TreeHead audit) {}

    /** Nothing has happened yet. */
    public Promises(Agenda agenda, ProposalCodec proposals) {
        this.agenda = agenda;
        this.proposals = proposals;
        this.breaches = new Breaches(agenda);
        this.time = new TimeCheck(breaches);
        this.watch = new Watch(Promise.untampered(), breaches::report);
        this.requests = new RequestCheck(breaches);
        this.revisions = new RevisionCheck(breaches);
        this.speakers = new SpeakerCheck(breaches);
        this.rollouts = new RolloutCheck(breaches, state, time);
        this.serving = new ServingCheck(breaches, state);
    }

    /** The first promise that was broken. */
    public Optional<Breach> first() {
        return breaches.first();
    }

    @Override
    public void broken(String promise, String what) {
        breaches.report(promise, what);
    }

    @Override
    public void applied(SimReplica replica, LogRecord record, Applier.Result result) {
        Applier.Result known = results.putIfAbsent(record.index(), result);
        if (known != null) {
            if (!known.equals(result)) {
                breaches.report("replicas-agree", replica.name() + " has " + result + " for index " + record.index()
                        + ", another has " + known);
            }
            return;
        }
        log.add(record);
        var happened = new Happened(record.index(), record.stamp(), proposals.decode(record.payload()).proposal(),
                result);
        latest = Optional.of(happened);
        agenda.note(happened);
        requests.on(happened);
        time.on(happened);
        revisions.on(happened);
        speakers.on(happened);
        // after a breach the events may no longer fit the state
        if (first().isEmpty() && !happened.receipt().repeated()) {
            follow(record, happened);
        }
    }

    private void follow(LogRecord record, Happened happened) {
        Applied at = state.reach(record);
        StateDelta delta = evolution.evolved(state, happened.proposal(), at, happened.result().outcome()).delta();
        watch.sees(happened.proposal(), record, happened.result().outcome(), state.take(delta), state);
        serving.on(happened);
        rollouts.on(happened);
    }

    @Override
    public void stands(SimReplica replica, long index, Sha256 chain, TreeHead audit) {
        var standing = new Standing(chain, audit);
        Standing known = standings.putIfAbsent(index, standing);
        if (known == null) {
            agenda.note(chain);
        } else if (!known.equals(standing)) {
            breaches.report("replicas-agree",
                    replica.name() + " stands at " + standing + " after index " + index + ", another at " + known);
        }
        latest.filter(h -> h.index() == index).ifPresent(h -> time.row(replica, replica.state(), h));
    }

    /** Every entry of the log that was applied anywhere, in order. */
    public List<LogRecord> log() {
        return List.copyOf(log);
    }

    /** A caller was given a receipt. */
    public void acknowledged(String actor, String requestId, Receipt receipt) {
        requests.acknowledged(actor, requestId, receipt);
    }

    /** A region's own agent signed something. */
    public void signed(Signature signature) {
        speakers.signed(signature);
    }

    /** What concerns traffic. */
    public ServingCheck serving() {
        return serving;
    }

    /** What concerns regions that come and go. */
    public RegionCheck regions() {
        return watch.regions();
    }
}
