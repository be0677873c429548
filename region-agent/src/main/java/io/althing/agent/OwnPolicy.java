package io.althing.agent;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.Remembered;
import io.althing.files.AtRest;
import io.althing.policy.PolicyFile;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The region's policy file on disk, read again every second and taken once it is at rest: the same at two looks, at six if it does not
 * end with a line break. A file that was already that old when the agent started is taken at once. A faulty file changes nothing but is
 * complained of.
 */
final class OwnPolicy {
    private static final Logger LOG = LoggerFactory.getLogger(OwnPolicy.class);
    private static final byte[] LINE = {'\n'};
    private static final Duration EVERY = Duration.ofSeconds(1);
    /** Rules by which the registry refuses a proposal only because another one came first. */
    private static final Set<String> OVERTAKEN = Set.of("replaced", "unchanged");
    private static final int MOST_REFUSED = 64;

    private final AgentFiles files;
    private final Region region;
    private final Executor background;
    private Optional<PolicyFile.Result.ForRegion> good = Optional.empty();
    private List<String> faults = List.of();
    /** By the file's digest: a refused file that comes back is not proposed again. */
    private final Remembered<Sha256, String> refused = new Remembered<>(MOST_REFUSED);
    private Optional<PolicyFile.Result> taken = Optional.empty();
    private final AtRest<PolicyFile.Result> atRest = new AtRest<>();
    private Optional<Long> readAt = Optional.empty();
    private Optional<CompletableFuture<Look>> reading = Optional.empty();
    private Optional<CompletableFuture<PolicyFile.Result.ForRegion>> traced = Optional.empty();

    /** The file as it lies there, and when it was written. */
    private record Look(PolicyFile.Result file, Optional<Instant> written) {}

    /** @param background reads the file, whose disk may hang, and finds out which commit it is of */
    OwnPolicy(AgentFiles files, Region region, Executor background) {
        this.files = files;
        this.region = region;
        this.background = background;
    }

    /** Reads the file if it is time to; whether anything is new. */
    boolean refresh(AgentTime now) {
        boolean read = read(now);
        boolean ready = traced.filter(CompletableFuture::isDone).isPresent();
        if (ready) {
            CompletableFuture<PolicyFile.Result.ForRegion> done = traced.orElseThrow();
            traced = Optional.empty();
            if (done.isCompletedExceptionally()) {
                taken = Optional.empty();
            }
            good = Optional.of(done.join());
        }
        return read || ready;
    }

    private boolean read(AgentTime now) {
        if (reading.isEmpty() && readAt.filter(at -> now.since(at).compareTo(EVERY) < 0).isEmpty()) {
            readAt = Optional.of(now.nanos());
            reading = Optional.of(CompletableFuture.supplyAsync(() -> new Look(files.policy(), files.policyWritten()),
                    background));
        }
        Optional<CompletableFuture<Look>> done = reading.filter(CompletableFuture::isDone);
        if (done.isEmpty()) {
            return false;
        }
        reading = Optional.empty();
        Look look = done.get().join();
        PolicyFile.Result lies = look.file();
        int looks = AtRest.looks(lies instanceof PolicyFile.Result.ForRegion own ? own.file().bytes() : LINE);
        boolean old = taken.isEmpty() && look.written()
                .filter(at -> Duration.between(at, now.wall()).compareTo(EVERY.multipliedBy(looks)) > 0).isPresent();
        Optional<PolicyFile.Result> whole = atRest.look(lies, old ? 1 : looks)
                .filter(read -> !taken.equals(Optional.of(read)));
        whole.ifPresent(this::take);
        return whole.isPresent();
    }

    private void take(PolicyFile.Result whole) {
        taken = Optional.of(whole);
        String path = files.policyName();
        switch (whole) {
            case PolicyFile.Result.ForRegion read when read.policy().region().equals(region) -> {
                faults = List.of();
                if (good.filter(g -> g.file().equals(read.file())).isEmpty()) {
                    LOG.info("policy file {} is good ({})", path, read.file().digest());
                }
                traced = Optional.of(CompletableFuture.supplyAsync(() -> read.in(files.policyCommit(read.file())),
                        background));
            }
            case PolicyFile.Result.ForRegion read -> complain(List.of(path + ": metadata.region is "
                    + read.policy().region() + "; this agent speaks for " + region + " only"));
            case PolicyFile.Result.ForAll read ->
                complain(List.of(path + ": is a GlobalPolicy; a region's agent proposes a RegionPolicy"));
            case PolicyFile.Result.ForRollout read ->
                complain(List.of(path + ": is a Rollout; a region's agent proposes a RegionPolicy"));
            case PolicyFile.Result.Faulty faulty -> complain(faulty.faults().stream().map(Object::toString).toList());
        }
    }

    private void complain(List<String> found) {
        if (!found.equals(faults)) {
            faults = found;
            found.forEach(fault -> LOG.warn("policy file refused, the former one stays active: {}", fault));
        }
    }

    Optional<PolicyFile.Result.ForRegion> good() {
        return good;
    }

    /** Notes what the registry said, if it was to a proposal. A refusal that may pass is one of the agent's troubles. */
    void heard(Command command, RegistryAnswer<Long> answer) {
        if (!(command instanceof Command.ProposeRegionPolicy proposal)) {
            return;
        }
        if (answer instanceof RegistryAnswer.Rejected<Long> no && !no.passing() && !OVERTAKEN.contains(no.rule())) {
            refused.put(proposal.file().digest(), files.policyName() + ": the registry " + no.words());
        } else if (answer.held().isPresent()) {
            refused.remove(proposal.file().digest());
        }
    }

    /** What is wrong with the file as it lies there now. */
    List<String> faults() {
        return faults.isEmpty() ? good.map(own -> refused.get(own.file().digest())).stream().toList() : faults;
    }

    AgentFiles files() {
        return files;
    }
}
