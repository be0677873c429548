package io.althing.client;

import io.althing.answer.UploadStatus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Sends a large file to one region, and continues behind the bytes that its node has whenever the connection breaks. */
final class ResumingUpload {
    private static final int DISK_FULL = 507;

    private final ArtifactFile file;
    private final ApiClient region;
    private final Consumer<String> progress;
    private final TransferProgress headway = new TransferProgress();
    private final RateLimit limit = new RateLimit();
    private Optional<ApiResponse> refused = Optional.empty();
    private boolean wasMissing;
    private long offset;

    ResumingUpload(ArtifactFile file, ApiClient region, Consumer<String> progress) {
        this.file = file;
        this.region = region;
        this.progress = progress;
    }

    /** Asks how far an upload has come. */
    static ApiRequest state(ArtifactFile file) {
        return ApiRequest.get("/v1/artifacts/" + file.digest() + "/upload");
    }

    /** The last answer, which may be a refusal. */
    ApiResponse send() {
        while (true) {
            try {
                ApiResponse answer = once();
                if (answer.ok() || !mayPass(answer.problem()) || !headway.triesAgain()) {
                    return answer;
                }
            } catch (UserError e) {
                if (e.exitCode() != ExitCode.UNREACHABLE || !headway.triesAgain()) {
                    throw e;
                }
            }
        }
    }

    /** After a wrong digest the node has dropped the earlier bytes, which a crash may have damaged. */
    private boolean mayPass(ApiProblem problem) {
        return (problem.temporary() && problem.status() != DISK_FULL) || problem.rule().equals("wrong-offset")
                || (problem.type().equals("wrong-digest") && offset > 0);
    }

    private ApiResponse once() {
        ApiResponse state = limit.answer(() -> region.send(state(file)));
        if (!state.ok() || (wasMissing && state.as(UploadStatus.class).stored())) {
            return state;
        }
        wasMissing = !state.as(UploadStatus.class).stored();
        offset = Math.min(state.as(UploadStatus.class).offset(), file.size());
        headway.reached(offset);
        if (offset > 0) {
            progress.accept(
                    "resuming " + file.file().getFileName() + " at " + (offset >> 20) + " MiB in " + state.region());
        }
        // the question may have used a rate limit up, and would do so before each further try
        refused.ifPresent(last -> limit.waits(0, last.status(), last.headers()));
        ApiResponse answer = sendRest();
        refused = Optional.of(answer);
        return answer;
    }

    private ApiResponse sendRest() {
        try (FileChannel bytes = FileChannel.open(file.file())) {
            var body = new ApiRequest.Body(ApiRequest.BYTES,
                    () -> FileBody.rest(bytes, offset, file.size(), file.tenths("sent", offset, progress)));
            return region.send(new ApiRequest("PUT", "/v1/artifacts/" + file.digest() + "?offset=" + offset, body,
                    Map.of(), ApiRequest.patience(file.size())));
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file.file(), e), e);
        }
    }
}
