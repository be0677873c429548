package io.althing.cli.audit;

import io.althing.audit.HttpTiles;
import io.althing.audit.json.MalformedException;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.options.ProgramErrors;
import io.althing.client.ApiClient;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.Unreached;
import io.althing.client.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Consumer;

/** Turns what can go wrong with a log into one line and an exit code. */
final class Failing {
    private Failing() {}

    /** Work on a log. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws IOException;
    }

    /** Does the work; a failure names the log, or the file on this machine that is at fault. */
    static <T> T at(String log, Work<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw unreadable(log, e);
        } catch (UncheckedIOException e) {
            throw unreadable(log, Objects.requireNonNull(e.getCause(), "it always has one"));
        } catch (MalformedException e) {
            throw new UserError(ExitCode.REFUSED, log + ": " + e.getMessage(), e).about(log);
        } catch (NoSuchElementException e) {
            throw new UserError(ExitCode.REFUSED, log + ": " + e.getMessage()
                    + "; `althing audit verify` names everything that is missing", e).about(log);
        }
    }

    /**
     * Does the work for every region in turn. One that fails is told of, and keeps none of the others from its turn.
     *
     * @return the exit code: {@link #worse} of all
     */
    static int inTurn(ClusterOptions cluster, ApiClient client, Consumer<ApiClient.Place> work) {
        int exit = ExitCode.OK;
        for (ApiClient.Place place : client.places()) {
            try {
                work.accept(place);
            } catch (UserError e) {
                if (cluster.json()) {
                    ProgramErrors.print(cluster.err(), place.region(), e);
                } else {
                    cluster.err().println("althing: " + e.textAbout(place.region()));
                }
                exit = worse(exit, e.exitCode());
            }
        }
        cluster.err().flush();
        return exit;
    }

    /** The exit code of two things: that something is wrong outweighs that something could not be asked. */
    static int worse(int one, int other) {
        return one == ExitCode.REFUSED || other == ExitCode.REFUSED ? ExitCode.REFUSED : Math.max(one, other);
    }

    private static UserError unreadable(String log, IOException e) {
        if (FileErrors.isFull(e)) {
            return new UserError(ExitCode.USAGE,
                    "what was read from " + log + " cannot be written: the disk is full; make room", e);
        }
        return e instanceof FileSystemException
                ? new UserError(ExitCode.USAGE, why(e), e)
                : new UserError(ExitCode.UNREACHABLE, log + " cannot be read: " + why(e), e).about(log);
    }

    /** What went wrong, for people; of a file it says which. */
    static String why(IOException e) {
        return switch (e) {
            case NoSuchFileException file -> file.getFile() + ": no such file or directory";
            case AccessDeniedException file -> file.getFile() + ": permission denied";
            case FileAlreadyExistsException file -> file.getFile() + " is there already, and is no directory";
            case FileSystemException file -> String.valueOf(file.getMessage());
            case ConnectException refused ->
                Unreached.byName(refused) ? "there is no such host" : "nothing listens there";
            case HttpTimeoutException late -> "no answer in time";
            case HttpTiles.Unauthorized refused ->
                refused.getMessage() + ": the token is missing or not valid there; it may have expired";
            default -> Unreached.byTrust(e)
                    .orElse(e.getMessage() == null || e.getMessage().isBlank() ? e.toString() : e.getMessage());
        };
    }
}
