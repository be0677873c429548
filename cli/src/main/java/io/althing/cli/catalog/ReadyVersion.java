package io.althing.cli.catalog;

import io.althing.answer.VersionStatus;
import io.althing.cli.view.RatePause;
import io.althing.cli.view.Views;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Sha256;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits until a version that was just registered can be rolled out. */
final class ReadyVersion {
    /** Small files have arrived after a few of these. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final String NOT_READY = "registered-not-ready";

    private ReadyVersion() {}

    /**
     * The version once it is ready. A cluster that is busy or does not answer is asked again.
     *
     * @param answering is given each answer that says that it is not ready
     * @throws UserError if the time is up or the token is refused; never with the code that says that nothing was changed
     */
    static Decoded<VersionStatus> await(Supplier<ApiClient> client, Decoded<VersionStatus> made, Duration patience,
            Consumer<String> progress,
            Consumer<ApiResponse> answering) throws InterruptedException {
        ModelVersion registered = made.value().row();
        String name = registered.model() + " " + registered.version();
        ApiRequest read = ApiRequest.get("/v1/models/" + registered.model() + "/versions/" + registered.version());
        long start = System.nanoTime();
        Decoded<VersionStatus> version = made;
        String told = "";
        String trouble = "";
        var limit = new RatePause(Duration.ofSeconds(1));
        // only an answer from after the time is up ends the wait: sending the files again may take long
        boolean late = patience.isZero();
        while (!version.value().row().ready()) {
            requireSameFiles(name, registered, version.value().row());
            String holders = "verified in " + Views.orNone(Views.join(version.value().row().verifiedIn()));
            if (late) {
                throw new UserError(ExitCode.REFUSED, name + " is registered, but not ready after "
                        + patience.toSeconds() + " s: " + holders + trouble
                        + ". The regions go on fetching its files; see `althing status` and `althing version show "
                        + name + "`. If the region that has a file is lost: althing artifact put FILE")
                        .withRule(NOT_READY);
            }
            if (!holders.equals(told)) {
                progress.accept("waiting for a majority of the regions to fetch " + name + "; " + holders);
                told = holders;
            }
            long waited = System.nanoTime() - start;
            long pause = Math.max(limit.due().toNanos(),
                    Math.clamp(waited / 5, FIRST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos()));
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, patience.toNanos() - waited));
            try {
                ApiResponse answer = client.get()
                        .need(patience.minusNanos(System.nanoTime() - start).compareTo(read.deadline()) < 0
                                ? read.briefly()
                                : read);
                version = answer.decoded(VersionStatus.class);
                late = System.nanoTime() - start >= patience.toNanos();
                if (!version.value().row().ready() && !late) {
                    answering.accept(answer);
                }
                trouble = "";
                limit.over();
            } catch (UserError e) {
                late = System.nanoTime() - start >= patience.toNanos();
                limit.met(e);
                if (e instanceof ApiProblemException said && said.problem().type().equals("not-found")) {
                    throw said.saying(name + " was registered, but has been deleted or renamed since");
                }
                if (e.exitCode() != ExitCode.UNREACHABLE
                        && !(e instanceof ApiProblemException said && said.problem().saysNothing())) {
                    throw new UserError(ExitCode.REFUSED,
                            name + " is registered, but whether it is ready cannot be read: " + e.text(), e)
                            .withRule(NOT_READY);
                }
                trouble = ", when a region last answered ("
                        + (e instanceof ApiProblemException said ? said.problem().title() : e.text()) + ")";
            }
        }
        requireSameFiles(name, registered, version.value().row());
        return version;
    }

    private static void requireSameFiles(String name, ModelVersion registered, ModelVersion now) {
        if (!digests(now).equals(digests(registered))) {
            throw new UserError(ExitCode.REFUSED,
                    name + " was registered, but is the name of a version with other files by now;"
                            + " see `althing version show " + name + "`");
        }
    }

    private static Set<Sha256> digests(ModelVersion version) {
        return version.artifacts().stream().map(Artifact::digest).collect(Collectors.toSet());
    }
}
