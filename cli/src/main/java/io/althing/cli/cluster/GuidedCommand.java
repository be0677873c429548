package io.althing.cli.cluster;

import io.althing.checkpoint.TrustVersions;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Members;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustFiles;
import io.althing.registry.region.Genesis;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A command of several steps, some of them a person's. It keeps no state of its own: each step looks at the cluster and the files, so the same command goes on after any
 * failure.
 */
abstract class GuidedCommand implements Callable<Integer> {
    static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration REMINDER = Duration.ofSeconds(15);
    private static final Pattern FIGURE = Pattern.compile("[0-9]+");

    @Mixin
    ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "how long to wait at each step (default: 3600); the same command then goes on from there")
    private long timeout = 3600;

    private Runnable check = () -> {};

    /** Takes the steps that are left; the exit code. */
    abstract int guide() throws IOException, ConfigException, InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        try {
            return guide();
        } catch (ConfigException | IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE,
                    FileErrors.with(e instanceof FileSystemException named && named.getFile() != null
                            ? Path.of(named.getFile())
                            : cluster.home(), e),
                    e);
        }
    }

    /** @param check from now on runs before each attempt at a step, and throws if the command must end */
    void beforeEachStep(Runnable check) {
        this.check = check;
    }

    /** @param what completes "waiting for" */
    void until(String what, BooleanSupplier done) throws InterruptedException {
        await(() -> done.getAsBoolean() ? Optional.empty() : Optional.of(what));
    }

    /**
     * Repeats a step, also through elections.
     *
     * @param step gives what completes "waiting for"; empty once it is done
     */
    void await(Supplier<Optional<String>> step) throws InterruptedException {
        await(System.nanoTime(), step);
    }

    /** @param began {@link System#nanoTime} from which the timeout counts */
    void await(long began, Supplier<Optional<String>> step) throws InterruptedException {
        long told = began - REMINDER.toNanos();
        String last = "";
        for (Optional<String> open = attempt(step); open.isPresent(); open = attempt(step)) {
            long now = System.nanoTime();
            if (Duration.ofNanos(now - began).toSeconds() >= timeout) {
                throw new UserError(ExitCode.REFUSED,
                        "still waiting for " + open.get() + "\nThe same command goes on from here.");
            }
            if (!open.get().equals(last) && (now - told >= REMINDER.toNanos() || isNews(open.get(), last))) {
                last = open.get();
                told = now;
                cluster.progress("waiting for " + last);
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Only a changed figure can wait for the next reminder. */
    private static boolean isNews(String open, String last) {
        return !FIGURE.matcher(open).replaceAll("").equals(FIGURE.matcher(last).replaceAll(""));
    }

    private Optional<String> attempt(Supplier<Optional<String>> step) {
        try {
            check.run();
            return step.get();
        } catch (UserError e) {
            if (e.exitCode() == ExitCode.UNREACHABLE || e.exitCode() == ExitCode.OUTCOME_UNKNOWN
                    || (e instanceof ApiProblemException refused
                            && refused.problem().rule().equals("membership-busy"))) {
                return Optional.of("the cluster: " + e.text());
            }
            throw e;
        }
    }

    /** Waits until no other command adds or removes a region; none does until the result is closed. */
    Closeable takeTurn() throws IOException, InterruptedException {
        var turn = new RegionTurn(cluster.home());
        try {
            until("another command that adds or removes a region", turn::take);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return turn;
    }

    /** Takes a node out, if it is a member. */
    void remove(Members members, Genesis.Member member, boolean acceptLoss) throws InterruptedException {
        await(() -> members.beforeRemoving(member).map("you to "::concat).or(() -> {
            // the count may have taken long
            check.run();
            boolean out = !members.all().contains(member)
                    || (members.relieve(member)
                            && members.remove(member, acceptLoss).map(ApiResponse::ok).orElse(true));
            return out ? Optional.empty() : Optional.of("another node than " + member.node() + " to lead");
        }));
        cluster.progress(member.node() + " is no member any more");
    }

    /** Waits until every running node has the newest trust policy. A person copies it, so that no token can change whose signatures count. */
    void spreadTrust(Members members) throws IOException, ConfigException, InterruptedException {
        ClusterHome home = cluster.directory();
        TrustVersions trust = home.trust();
        List<Genesis.Member> all = members.all();
        for (Genesis.Member member : all) {
            if (Files.isDirectory(home.machine(member.node()))) {
                TrustFiles.in(home.machine(member.node())).write(trust);
            }
            if (!members.runs(member)) {
                cluster.progress(
                        member.node() + " does not answer; copy " + trustFiles()
                                + " into its trust/ before it starts again");
            }
        }
        awaitTrust(members, all, trust.newest());
        cluster.progress(
                "trust policy " + trust.newest() + " is active; give it to everybody who verifies the audit log");
    }

    /** Waits until none of the nodes answers that it lacks this version of the trust policy. */
    void awaitTrust(Members members, List<Genesis.Member> nodes, int version) throws InterruptedException {
        await(() -> Optional
                .of(nodes.stream()
                        .filter(member -> members.ask(member, "/audit/policy/" + version)
                                .filter(answer -> !answer.ok()).isPresent())
                        .map(member -> member.node().value()).collect(Collectors.joining(", ")))
                .filter(lacking -> !lacking.isEmpty())
                .map(lacking -> "you to copy " + trustFiles() + " into trust/ on " + lacking
                        + "\n  (if they are there: the node's log says what else it needs, such as a replaced key)"));
    }

    /** A node that lacks an earlier version takes no later one, and does not start with the gap. */
    private String trustFiles() {
        return "all files of " + cluster.directory().path().resolve("trust");
    }
}
