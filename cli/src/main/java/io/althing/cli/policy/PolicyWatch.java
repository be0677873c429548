package io.althing.cli.policy;

import io.althing.cli.catalog.ProposedPolicy;
import io.althing.cli.rollout.FileRollout;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.UserError;
import io.althing.files.AtRest;
import io.althing.files.EditedText;
import io.althing.local.GlobalPolicyProposal;
import io.althing.policy.PolicyFile;
import io.althing.policy.RequestedRollout;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.Rollout;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Does what the files directly in a directory say, once they are at rest: proposes the global policy and starts rollouts. A file is taken once
 * until it changes, or leaves and comes back. Nothing starts the rollout of a version anew but a file that changes while it is watched.
 */
public final class PolicyWatch {
    /** Tells the kind of a file that may not even be YAML. */
    private static final Pattern GLOBAL = Pattern.compile("(?im)^[^#\\r\\n]*\\bkind\\W+GlobalPolicy");

    private static final int LOOKS_BETWEEN_TRIES = 30;

    private final Path directory;
    private final Supplier<ApiClient> cluster;
    private final InstantSource clock;
    private final Consumer<String> say;
    private final Map<Path, Watched> files = new TreeMap<>();
    /** The newest of each, by its gist, whichever file asked: a file that is renamed or copied asks for nothing new. */
    private final Map<RequestedRollout, Wish> wishes = new HashMap<>();
    /** The quarantine that the version had when a file first gave the reason: the only one that the reason can be meant for. */
    private final Map<Reason, Optional<Quarantine>> overruled = new HashMap<>();
    /** Like {@link #overruled}, for the regions in which the model was stopped. */
    private final Map<Reason, Map<Region, Long>> knownStops = new HashMap<>();
    /** For each model, the first file that met a shared hold-up at this look, which may end before the next file is tried. */
    private final Map<ModelName, Path> ahead = new HashMap<>();
    /** What the files asked for at the look before, each with its earliest turn. */
    private Map<RequestedRollout, Long> standing = Map.of();
    private ApiClient client;
    private List<Path> listed = List.of();
    private Set<String> unread = Set.of();
    private boolean begun;
    private long looks;
    private long turns;
    /** The turn of the earliest file that is not at rest at this look. Later ones wait for it, since some files need more looks than others. */
    private long unfinished;

    /** What is new about the rollout that a file asks for, until it has started or was refused for good. */
    private enum News {
        NONE, ADDED, CHANGED
    }

    /** A rollout that one or more files ask for. */
    private static final class Wish {
        private final RequestedRollout asked;
        private News news;
        private Optional<VersionChangesWhileWaiting> waiting = Optional.empty();

        private Wish(RequestedRollout asked, News news) {
            this.asked = asked;
            this.news = news;
        }
    }

    /** A reason is as old as its text, whichever version the file names by now. */
    private record Reason(ModelName model, String text) {
        static Reason of(RequestedRollout asked) {
            return new Reason(asked.model(), asked.gist().reason());
        }
    }

    private record Quarantine(VersionId version, String why) {}

    private static final class Watched {
        private final AtRest<Blob> rest = new AtRest<>();
        private boolean first;
        private Optional<Blob> seen = Optional.empty();
        /** The turn at which its bytes were first seen. */
        private long came;
        /** What stood in the directory until then: the file may only have taken the place of another. */
        private Map<RequestedRollout, Long> found = Map.of();
        /** The gist of the rollout that these bytes ask for, and the look since which the file has asked for it. */
        private Optional<RequestedRollout> asks = Optional.empty();
        private long since;
        private Optional<Blob> tried = Optional.empty();
        private Optional<Wish> wish = Optional.empty();
        /** Whether it was missing since it was tried. */
        private boolean left;
        private boolean waits;
        private int pause;
        /** Its place among the files, by when each first said what it says now. */
        private long turn;
        private String told = "";

        /** @param first whether it says what it said at the start */
        private Watched(boolean first) {
            this.first = first;
        }

        private long turnOf(RequestedRollout now) {
            return wish.filter(before -> before.asked.equals(now)).isPresent() ? turn : found.getOrDefault(now, came);
        }
    }

    /** A file at rest that is new or waits. */
    private record Open(Path file, Watched its, Blob content) {}

    /**
     * @param cluster asked for a client at each look
     * @param say told what is done, and what goes wrong, a line each
     */
    public PolicyWatch(Path directory, Supplier<ApiClient> cluster, InstantSource clock, Consumer<String> say) {
        this.directory = directory;
        this.cluster = cluster;
        this.client = cluster.get();
        this.clock = clock;
        this.say = say;
    }

    /** Looks at the files; to be called once a second. */
    public void look() {
        client = cluster.get();
        looks++;
        unfinished = Long.MAX_VALUE;
        standing = standing();
        var failed = new TreeSet<String>();
        // the checkout may arrive after the start
        boolean first = files.isEmpty();
        try (Stream<Path> all = Files.list(directory)) {
            listed = all.filter(file -> file.getFileName().toString().matches("[^.].*\\.ya?ml"))
                    .filter(Files::isRegularFile).sorted().toList();
            files.forEach((file, its) -> its.left |= !listed.contains(file));
            takeInTurn(listed.stream().flatMap(file -> look(file, first, failed).stream())
                    .sorted(Comparator.comparingLong(open -> open.its().turn)).toList());
            begun = true;
        } catch (IOException e) {
            if (!begun) {
                throw new UserError(ExitCode.USAGE, FileErrors.withDirectory(directory, e), e);
            }
            failed.add(FileErrors.withDirectory(directory, e));
        }
        failed.stream().filter(line -> !unread.contains(line)).forEach(line -> say.accept(line + "; trying again"));
        unread = failed;
    }

    private Map<RequestedRollout, Long> standing() {
        Map<RequestedRollout, Long> asked = new HashMap<>();
        files.values().stream().filter(its -> !its.left)
                .forEach(its -> its.wish.ifPresent(wish -> asked.merge(wish.asked, its.turn, Math::min)));
        return asked;
    }

    private Optional<Open> look(Path file, boolean first, Set<String> failed) {
        try {
            return look(files.computeIfAbsent(file, added -> new Watched(first)), file, Files.readAllBytes(file));
        } catch (NoSuchFileException replaced) {
            // whoever replaces it has not put the new one there yet
        } catch (IOException e) {
            failed.add(FileErrors.with(file, e));
        }
        return Optional.empty();
    }

    private Optional<Open> look(Watched its, Path file, byte[] bytes) {
        Blob read = Blob.of(bytes);
        if (!its.seen.equals(Optional.of(read))) {
            its.seen = Optional.of(read);
            its.came = ++turns;
            its.found = standing;
            Optional<RequestedRollout> now = PolicyFile.read(file.toString(),
                    bytes) instanceof PolicyFile.Result.ForRollout one
                            ? Optional.of(one.rollout().gist())
                            : Optional.empty();
            its.since = now.equals(its.asks) && !its.left ? its.since : looks;
            its.asks = now;
        }
        Optional<Blob> whole = its.rest.look(read, AtRest.looks(bytes));
        if (whole.isEmpty()) {
            unfinished = Math.min(unfinished, its.came);
        }
        if (whole.isPresent() && (its.left || !whole.equals(its.tried))) {
            its.told = its.left ? "" : its.told;
            its.left = false;
            its.first = its.first && its.tried.isEmpty();
            its.tried = whole;
            its.waits = true;
            its.pause = 0;
            its.turn = its.asks.map(its::turnOf).orElse(its.came);
        } else if (whole.isPresent() && its.waits) {
            its.pause--;
        } else {
            return Optional.empty();
        }
        return whole.map(content -> new Open(file, its, content));
    }

    /** Before a file is tried, those that have waited longer are: else an older version could follow a newer one. */
    private void takeInTurn(List<Open> open) {
        ahead.clear();
        open.reversed().stream().dropWhile(later -> later.its().turn > unfinished || later.its().pause > 0)
                .toList().reversed()
                .forEach(next -> take(next.file(), next.its(), next.content().bytes()));
    }

    private void take(Path file, Watched its, byte[] bytes) {
        its.waits = false;
        its.pause = LOOKS_BETWEEN_TRIES;
        PolicyFile.Result read = PolicyFile.read(file.toString(), bytes);
        try {
            tell(its, file + ": " + act(file, read, its));
        } catch (UserError e) {
            Holdup holdup = Holdup.of(e);
            its.waits = holdup != Holdup.FOR_GOOD;
            its.asks.filter(asked -> holdup == Holdup.SHARED)
                    .ifPresent(asked -> ahead.putIfAbsent(asked.model(), file));
            // each fault names its file
            tell(its, (read instanceof PolicyFile.Result.Faulty ? "" : file + ": ") + e.text()
                    + (its.waits ? "; trying again" : ""));
        }
        if (!its.waits && its.asks.isPresent()) {
            its.wish.ifPresent(done -> {
                done.news = News.NONE;
                done.waiting = Optional.empty();
            });
        }
    }

    private void tell(Watched its, String line) {
        if (!line.equals(its.told)) {
            its.told = line;
            say.accept(line);
        }
    }

    private String act(Path path, PolicyFile.Result file, Watched its) {
        return switch (file) {
            case PolicyFile.Result.ForRegion own -> "left to the agent of " + own.policy().region();
            case PolicyFile.Result.ForAll global -> {
                Optional<Path> rival = rival(path, global);
                its.waits = rival.isPresent();
                yield rival.map(other -> "is not proposed, since " + other
                        + " is a different GlobalPolicy; remove one of them; trying again")
                        .orElseGet(() -> propose(path, global, its));
            }
            case PolicyFile.Result.ForRollout rollout -> {
                var wanted = new FileRollout(path, rollout.rollout(), rollout.file());
                Wish wish = wish(its, rollout.rollout().gist());
                VersionChangesWhileWaiting meanwhile = wish.waiting.map(VersionChangesWhileWaiting::again)
                        .orElseGet(() -> new VersionChangesWhileWaiting(clock.instant()));
                wish.waiting = Optional.of(meanwhile).filter(waited -> wish.news != News.NONE);
                Reason reason = Reason.of(wish.asked);
                if (!overruled.containsKey(reason)) {
                    // overrules nothing if the cluster cannot be asked now, or if its age is unknown
                    overruled.put(reason, Optional.empty());
                    if (wish.news != News.NONE) {
                        overruled.put(reason,
                                wanted.quarantine(client).map(why -> new Quarantine(wish.asked.version(), why)));
                        knownStops.put(reason, wanted.stopped(client));
                    }
                }
                String done = meanwhile.objection(client, wanted).orElseGet(() -> start(wanted, wish.news));
                overruled.put(reason, Optional.empty());
                yield done;
            }
            case PolicyFile.Result.Faulty faulty -> throw UserError.usage(faulty.text());
        };
    }

    private Wish wish(Watched its, RequestedRollout now) {
        its.wish.filter(before -> !before.asked.equals(now)).ifPresent(before -> {
            List<Watched> others = listed.stream().filter(files::containsKey).map(files::get)
                    .filter(other -> other.asks.equals(Optional.of(before.asked))).toList();
            // a look may fall between two writes of one commit
            boolean renamed = others.stream().anyMatch(other -> other.since >= its.since - 1);
            if (!renamed && !its.found.containsKey(now)) {
                wishes.put(now, new Wish(now, News.CHANGED));
            }
            if (others.isEmpty() && before.news == News.CHANGED) {
                before.news = News.ADDED;
            }
        });
        Wish wish = wishes.computeIfAbsent(now, added -> new Wish(now, its.first ? News.NONE : News.ADDED));
        its.wish = Optional.of(wish);
        return wish;
    }

    /** Another file of the directory that holds a different global policy. */
    private Optional<Path> rival(Path path, PolicyFile.Result.ForAll global) {
        return listed.stream().filter(file -> !file.equals(path)
                && PolicyFile.read(file) instanceof PolicyFile.Result.ForAll other
                && !other.policy().equals(global.policy())).findFirst();
    }

    private String propose(Path path, PolicyFile.Result.ForAll global, Watched its) {
        if (proposed(global).isPresent()) {
            return "is the global policy that was proposed last";
        }
        GlobalPolicyProposal.propose(client, path, global);
        its.told = "";
        return "proposed; `althing policy show` tells when the regions have agreed";
    }

    private String start(FileRollout file, News news) {
        FileRollout next = file.next(client);
        Optional<Decoded<Rollout>> before = next.started(client);
        if (before.isPresent()) {
            return "started rollout " + before.get().value().id() + " before";
        }
        boolean starts = news == News.CHANGED || (news == News.ADDED && next.equals(file));
        Optional<String> other = starts ? Optional.empty() : file.outdated(client);
        return other.map(why -> "starts nothing, since " + why + "; to start another: " + file.command())
                .or(() -> file.quarantine(client)
                        .filter(why -> !Optional.of(new Quarantine(file.asked().version(), why))
                                .equals(overruled.get(Reason.of(file.asked()))) || !file.overridesQuarantine(client))
                        .map(file::heldBy))
                .or(() -> file.heldByStop(client, knownStops.getOrDefault(Reason.of(file.asked()), Map.of())))
                .orElseGet(() -> {
                    Optional.ofNullable(ahead.get(file.asked().model())).ifPresent(earlier -> {
                        throw new Holdup.NotYet("waits for " + earlier + ", which came first");
                    });
                    if (file.isFulfilled(client)) {
                        // if it waited, it would replace the version that somebody rolls out next
                        return "starts nothing, since its regions serve " + file.asked().version() + " already";
                    }
                    listed.stream().filter(this::awaitsAgreement).findFirst().ifPresent(global -> {
                        throw new Holdup.NotYet("waits until the regions have agreed on " + global);
                    });
                    new Recovering(client, file, clock.instant()).rollout().ifPresent(former -> {
                        throw new Holdup.NotYet("waits until users have recovered from rollout " + former
                                + " (to start at once: " + file.command() + "; they then count as not recovered)");
                    });
                    return "started rollout " + next.start(client).value().id();
                });
    }

    /** Whether the file holds a global policy that is yet to be proposed or cannot be, or is proposed and neither active nor refused. */
    private boolean awaitsAgreement(Path path) {
        return switch (PolicyFile.read(path)) {
            case PolicyFile.Result.ForAll global -> rival(path, global).isPresent() || awaitsAgreement(path, global);
            case PolicyFile.Result.Faulty faulty -> isMeantAsGlobal(path);
            case PolicyFile.Result.ForRegion own -> false;
            case PolicyFile.Result.ForRollout rollout -> false;
        };
    }

    private static boolean isMeantAsGlobal(Path path) {
        try {
            return GLOBAL.matcher(EditedText.lenient(Files.readAllBytes(path))).find();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private boolean awaitsAgreement(Path path, PolicyFile.Result.ForAll global) {
        Optional<GlobalPolicyFile> proposed = proposed(global);
        if (proposed.isEmpty()) {
            return Optional.ofNullable(files.get(path)).filter(its -> !its.waits && !its.left
                    && its.tried.equals(Optional.of(global.file()))).isEmpty();
        }
        return proposed.get().leftOut().isEmpty()
                && !ProposedPolicy.activeDigests(client).contains(proposed.get().digest());
    }

    /** What the registry has of the file, if it is the global policy that was proposed last. */
    private Optional<GlobalPolicyFile> proposed(PolicyFile.Result.ForAll global) {
        return Answers.find(client, "/v1/policies/global", GlobalPolicyFile.class)
                .filter(last -> last.file().equals(global.file().digest()));
    }
}
