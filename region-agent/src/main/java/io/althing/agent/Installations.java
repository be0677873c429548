package io.althing.agent;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.LocalState;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.Inbox;
import io.althing.agent.port.VersionHost;
import io.althing.registry.CanaryShare;
import io.althing.registry.ModelVersion;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Texts;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Has versions loaded and let go, and knows why some cannot be served. Only on the agent's own thread; what takes long runs in the background. */
final class Installations {
    private static final Logger LOG = LoggerFactory.getLogger(Installations.class);
    private static final int MOST_WORDS = 1000;
    private static final String LANE = "install/";
    /** A harmful version may keep its server too busy to answer, so a rollback waits no longer for that. */
    private static final Duration PROBE_PATIENCE = Duration.ofSeconds(1);

    /** So many ways back are loaded at a time. */
    private static final int PREPARED_AT_ONCE = 4;

    private final AgentParts parts;
    private final Inbox inbox;
    private final Set<String> lanes;
    private final Consumer<ModelName> news;
    private final Map<ModelName, Set<LocalState.Hosted>> hosted = new HashMap<>();
    /** Ways back that wait for their turn, and how many have it. */
    private final Queue<LocalState.Hosted> toPrepare = new ArrayDeque<>();
    private int preparing;
    /** How many versions are being loaded or let go. */
    private int moving;
    private final Map<LocalState.Hosted, Trouble> troubles = new HashMap<>();
    /** When the server of a version was asked whether it still has it, as long as the answer is due. */
    private final Map<LocalState.Hosted, Long> probing = new HashMap<>();
    private final Map<LocalState.Hosted, Probed> probed = new HashMap<>();
    /** Stable versions that got the users before their server said that it has them. */
    private final Set<LocalState.Hosted> unproven = new HashSet<>();
    /** When the load of a version began, while it runs or the version's server says that it does. */
    private final Map<LocalState.Hosted, Long> loading = new HashMap<>();

    /**
     * Why a version is not served here.
     *
     * @param certain whether trying again cannot help
     */
    private record Trouble(String why, boolean certain, Attempts attempts) {}

    private record Failure(String why, boolean certain, boolean stillLoading) {
        Failure(String why, boolean certain) {
            this(why, certain, false);
        }
    }

    private enum Found {
        THERE, MISSING, MISSING_WITH_PRESENT
    }

    private record Probed(Found found, long at) {}

    /**
     * @param lanes takes the names of what is on the way
     * @param news is told a model that has got a version
     */
    Installations(AgentParts parts, Inbox inbox, Set<String> lanes, Consumer<ModelName> news) {
        this.news = news;
        this.parts = parts;
        this.inbox = inbox;
        this.lanes = lanes;
    }

    void install(AgentAction.Install install, RegionView view, AgentTime now) {
        var version = new LocalState.Hosted(install.model(), install.version());
        Trouble trouble = troubles.get(version);
        if (trouble != null && trouble.attempts().justFailed(now)) {
            return;
        }
        if (trouble != null && trouble.attempts().outdated(now)) {
            troubles.remove(version);
        }
        if (!troubles.containsKey(version)) {
            loading.put(version, now.nanos());
        }
        boolean canary = view.targets().stream().anyMatch(target -> target.model().equals(install.model())
                && target.canary().filter(share -> share.version().equals(install.version())).isPresent());
        load(version, canary, () -> {}, failure -> {
            if (failure.stillLoading()) {
                loading.putIfAbsent(version, now.nanos());
            } else {
                loading.remove(version);
            }
            failed(version, failure.why(), failure.certain(), parts.clock().now());
        });
    }

    /** Whether it is taken on. Versions that users wait for come first, so one begins only while no other is loaded or let go. */
    boolean prepare(AgentAction.Prepare prepare) {
        if (moving > preparing) {
            return false;
        }
        toPrepare.add(new LocalState.Hosted(prepare.model(), prepare.version()));
        prepareNext();
        return true;
    }

    private void prepareNext() {
        while (moving == preparing && preparing < PREPARED_AT_ONCE && !toPrepare.isEmpty()) {
            LocalState.Hosted version = toPrepare.remove();
            if (!busy(version) && !hosted.getOrDefault(version.model(), Set.of()).contains(version)) {
                preparing++;
                load(version, false, () -> preparing--,
                        failure -> LOG.warn("{} {} cannot be loaded: {}. A rollback would return to it and try again",
                                version.model(), version.version(), failure.why()));
            }
        }
    }

    private void begins(String lane) {
        lanes.add(lane);
        moving++;
    }

    private void ends(String lane) {
        lanes.remove(lane);
        moving--;
        prepareNext();
    }

    private void load(LocalState.Hosted version, boolean canary, Runnable over, Consumer<Failure> failed) {
        String lane = lane(version);
        Consumer<Optional<Failure>> ended = failure -> {
            try {
                failure.ifPresentOrElse(failed, () -> loaded(version));
            } finally {
                over.run();
                ends(lane);
            }
        };
        CompletableFuture<RegistryAnswer<ModelVersion>> asked = parts.link().version(version.model(),
                version.version());
        begins(lane);
        inbox.when(asked, answer -> {
            Optional<ModelVersion> described = answer.held();
            if (described.isEmpty()) {
                ended.accept(Optional.of(new Failure(answer.words(), false)));
            } else {
                parts.background().execute(() -> {
                    Optional<Failure> failure = load(described.get(), canary);
                    inbox.post(() -> ended.accept(failure));
                });
            }
        });
    }

    /**
     * Whether the target is to be sent to the router now. A stable version without users may have been unloaded from its server since it was
     * installed, so that server is asked first. If it is slow to say so, or lacks the present version as well, the users move all the same, and the
     * version is {@linkplain #unproven unproven}.
     */
    boolean mayTakeOver(RouteTarget target, ActualWeights before, AgentTime now) {
        unproven.removeIf(other -> other.model().equals(target.model())
                && !target.stable().equals(Optional.of(other.version())));
        if (target.stable().isEmpty() || before.stable().isEmpty()) {
            return true;
        }
        var version = new LocalState.Hosted(target.model(), target.stable().get());
        VersionId present = whole(before.canary()).orElse(before.stable().get());
        boolean idle = !present.equals(version.version()) && whole(target.canary()).isEmpty()
                && before.canary().filter(share -> share.version().equals(version.version())).isEmpty();
        Optional<Supplier<Optional<String>>> question = idle || unproven.contains(version)
                ? parts.host().probe(version.model(), version.version())
                : Optional.empty();
        if (question.isEmpty() || found(version, Found.THERE, now)) {
            unproven.remove(version);
            return true;
        }
        boolean goes = found(version, Found.MISSING_WITH_PRESENT, now) || (!troubles.containsKey(version)
                && now.since(probing.getOrDefault(version, now.nanos())).compareTo(PROBE_PATIENCE) >= 0);
        probeIfDue(version, question.get(), parts.host().probe(version.model(), present).filter(other -> idle), now);
        if (!idle) {
            return before.index() < target.index() || !before.canary().equals(target.canary());
        }
        if (goes) {
            unproven.add(version);
        }
        return goes;
    }

    /** The canary's version, if it has all users. */
    private static Optional<VersionId> whole(Optional<CanaryShare> canary) {
        return canary.filter(share -> share.live() == BasisPoints.FULL).map(CanaryShare::version);
    }

    private boolean found(LocalState.Hosted version, Found found, AgentTime now) {
        Probed last = probed.get(version);
        return last != null && last.found() == found && now.since(last.at()).compareTo(Attempts.AGAIN) < 0;
    }

    /** A missing version counts as such before the present one is asked, which may be slow. */
    private void probeIfDue(LocalState.Hosted version, Supplier<Optional<String>> question,
            Optional<Supplier<Optional<String>>> present, AgentTime now) {
        Trouble trouble = troubles.get(version);
        if (probing.containsKey(version) || (trouble != null && trouble.attempts().justFailed(now))) {
            return;
        }
        if (trouble != null && trouble.attempts().outdated(now)) {
            troubles.remove(version);
        }
        probing.put(version, now.nanos());
        ask(question, missing -> missing.ifPresentOrElse(why -> {
            failed(version, why, false, parts.clock().now());
            ask(present.orElse(Optional::empty), other -> {
                failed(version, why, false, parts.clock().now());
                probed(version, other.isPresent() ? Found.MISSING_WITH_PRESENT : Found.MISSING);
            });
        }, () -> {
            troubles.remove(version);
            probed(version, Found.THERE);
        }));
    }

    private void ask(Supplier<Optional<String>> question, Consumer<Optional<String>> heard) {
        CompletableFuture<?> _ = CompletableFuture.supplyAsync(question, parts.background())
                .exceptionally(e -> Optional.empty()).thenAccept(missing -> inbox.post(() -> heard.accept(missing)));
    }

    private void probed(LocalState.Hosted version, Found found) {
        probing.remove(version);
        probed.put(version, new Probed(found, parts.clock().now().nanos()));
    }

    private static String lane(LocalState.Hosted version) {
        return LANE + version.model() + "/" + version.version();
    }

    /** Whether the version is being loaded or let go. */
    boolean busy(LocalState.Hosted version) {
        return lanes.contains(lane(version)) || probing.containsKey(version);
    }

    void release(AgentAction.Release release) {
        var version = new LocalState.Hosted(release.model(), release.version());
        hosted.computeIfPresent(version.model(), (_, own) -> own.remove(version) && own.isEmpty() ? null : own);
        probed.remove(version);
        unproven.remove(version);
        String lane = lane(version);
        begins(lane);
        parts.background().execute(() -> {
            try {
                parts.host().release(release.model(), release.version());
                LOG.info("{} {} is unloaded: nothing serves it and no rollback returns to it",
                        release.model(), release.version());
            } catch (IOException e) {
                LOG.warn("the files of {} {} cannot be deleted: {}", release.model(), release.version(),
                        e.getMessage());
            } finally {
                inbox.post(() -> ends(lane));
            }
        });
    }

    private Optional<Failure> load(ModelVersion version, boolean canary) {
        try {
            if (canary) {
                parts.host().installCanary(version);
            } else {
                parts.host().install(version);
            }
            return Optional.empty();
        } catch (ModelLoadException e) {
            return Optional.of(new Failure(e.why(), true));
        } catch (IOException e) {
            return Optional.of(
                    new Failure(Objects.requireNonNullElseGet(e.getMessage(), e::toString), false,
                            e instanceof VersionHost.StillLoading));
        } catch (RuntimeException | Error e) {
            LOG.debug("loading {} {} failed unexpectedly", version.model(), version.version(), e);
            return Optional.of(new Failure(e.toString(), false));
        }
    }

    /** A server that has just come back may still load the model's other versions, so they get all of their time again. */
    void loaded(LocalState.Hosted version) {
        loading.remove(version);
        troubles.remove(version);
        if (hosted.computeIfAbsent(version.model(), _ -> new HashSet<>()).add(version)) {
            news.accept(version.model());
            long now = parts.clock().now().nanos();
            troubles.replaceAll((other, trouble) -> other.model().equals(version.model())
                    ? new Trouble(trouble.why(), trouble.certain(), new Attempts(now, trouble.attempts().last()))
                    : trouble);
        }
    }

    /**
     * A version is not served.
     *
     * @param certain whether trying again cannot help
     */
    void failed(LocalState.Hosted version, String why, boolean certain, AgentTime now) {
        Optional<Trouble> before = Optional.ofNullable(troubles.get(version));
        troubles.put(version, new Trouble(why, certain, Attempts.failed(before.map(Trouble::attempts), now)));
        if (before.filter(known -> known.why().equals(why)).isEmpty()) {
            boolean loads = loading.containsKey(version);
            LOG.atLevel(loads ? Level.INFO : Level.ERROR).log("{} {} {}: {}; trying again every {} s", version.model(),
                    version.version(), loads ? "is loading" : "cannot be served here", why, Attempts.AGAIN.toSeconds());
        }
    }

    /** The router took the target, or why it did not. That counts for the canary, or else for the stable version. */
    void routed(RouteTarget target, Optional<String> refusal, boolean certain, AgentTime now) {
        target.canary().map(CanaryShare::version).or(target::stable).map(v -> new LocalState.Hosted(target.model(), v))
                .ifPresent(version -> refusal.ifPresentOrElse(why -> failed(version, why, certain, now),
                        () -> troubles.remove(version)));
    }

    /** Versions of which it is sure, or has been so for long, that they cannot be served here, and why; only those that are wanted. */
    Map<LocalState.Hosted, String> unservable() {
        return present().filter(e -> givenUp(e.getKey(), e.getValue()))
                .collect(Collectors.toMap(Map.Entry::getKey,
                        e -> Texts.beginning(why(e.getKey(), e.getValue()), MOST_WORDS)));
    }

    private boolean givenUp(LocalState.Hosted version, Trouble trouble) {
        return trouble.certain()
                || trouble.attempts().lasting(parts.clock().now(), parts.host().loading(version.model()));
    }

    private String why(LocalState.Hosted version, Trouble trouble) {
        return trouble.why() + (loading.containsKey(version)
                ? "; if it needs more than " + parts.host().loading(version.model()).toSeconds()
                        + " s to load, raise loadSeconds of its entry in `backends`"
                : "");
    }

    /** The wanted versions that are on their way, as far as anybody knows. */
    List<AgentStatus.Loading> loading() {
        AgentTime now = parts.clock().now();
        Set<LocalState.Hosted> tried = present().map(Map.Entry::getKey).collect(Collectors.toSet());
        loading.keySet().removeIf(version -> !busy(version) && !tried.contains(version));
        return loading.entrySet().stream().filter(e -> isOnItsWay(e.getKey()))
                .map(e -> new AgentStatus.Loading(e.getKey().model(), e.getKey().version(), now.since(e.getValue())))
                .sorted(Comparator.comparing(AgentStatus.Loading::model).thenComparing(AgentStatus.Loading::version))
                .toList();
    }

    private boolean isOnItsWay(LocalState.Hosted version) {
        Trouble trouble = troubles.get(version);
        return loading.containsKey(version) && (trouble == null || !givenUp(version, trouble));
    }

    /** Versions that are wanted and failed for a reason that may pass. */
    Set<LocalState.Hosted> failing() {
        return present().filter(e -> !e.getValue().certain()).map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** Stable versions that have the users, although their server has not said that it has them. */
    Set<LocalState.Hosted> unproven() {
        return unproven;
    }

    /** What is wanted and not served, a sentence each. */
    Stream<String> unserved() {
        return present().filter(e -> !isOnItsWay(e.getKey())).map(e -> e.getKey().model() + " " + e.getKey().version()
                + " cannot be served here: " + why(e.getKey(), e.getValue())).sorted();
    }

    private Stream<Map.Entry<LocalState.Hosted, Trouble>> present() {
        AgentTime now = parts.clock().now();
        return troubles.entrySet().stream().filter(e -> busy(e.getKey()) || !e.getValue().attempts().outdated(now));
    }

    /** The loaded versions of these models. */
    Set<LocalState.Hosted> hosted(Set<ModelName> models) {
        return models.stream().flatMap(model -> hosted.getOrDefault(model, Set.of()).stream())
                .collect(Collectors.toSet());
    }
}
