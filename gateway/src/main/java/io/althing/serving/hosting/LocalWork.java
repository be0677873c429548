package io.althing.serving.hosting;

import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.OipRequest;
import io.althing.serving.oip.RequestFit;
import io.althing.serving.oip.TensorRoom;
import io.althing.serving.onnx.ModelLine;
import io.althing.serving.onnx.NonBlockingModel;
import io.althing.serving.protocol.ServerCall;
import io.althing.serving.protocol.TensorCall;
import io.althing.serving.runtime.LoadedModel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** Asks a version that the agent runs: on the caller's event loop if the version allows it, else in one of the version's threads. */
final class LocalWork implements Work {
    private final Host host;
    private final LoadedModel loaded;
    private final VersionAnswers answers;
    private final Runs runs;

    /** @param threads how many the version has */
    LocalWork(Host host, int threads) {
        this.host = host;
        this.loaded = host.served().loaded();
        this.answers = host.answers();
        this.runs = new Runs(threads);
    }

    @Override
    public boolean stuck(long now) {
        return runs.stuck(now);
    }

    @Override
    public boolean slowerThan(Duration usual, long now) {
        return runs.slowerThan(usual, now);
    }

    @Override
    public Admission take(Request request) {
        if (!(request.call() instanceof TensorCall call)) {
            request.caller().outcome(answers.of(() -> otherProtocol((ServerCall) request.call())));
            request.ended().run();
            return Admission.TAKEN;
        }
        OipMessage message = call.message();
        Optional<ModelLine> line = loaded instanceof NonBlockingModel nonBlocking
                && Host.isShort(message, request.fit())
                        ? nonBlocking.line(request.loop().context().nettyEventLoop())
                        : Optional.empty();
        if (line.isPresent() && request.caller().begins()) {
            ask(line.get(), request, message);
            return Admission.TAKEN;
        }
        return inThread(request, message);
    }

    private Admission inThread(Request request, OipMessage message) {
        try {
            host.threads().execute(() -> {
                try {
                    answer(request, message);
                } finally {
                    request.ended().run();
                }
            });
            return Admission.TAKEN;
        } catch (RejectedExecutionException _) {
            return Admission.FULL;
        }
    }

    private Outcome otherProtocol(ServerCall call) throws InferenceException {
        call.exchange(host.served());
        return new Outcome.Rejected("model '" + host.served().model() + "' reads only tensors");
    }

    private void ask(ModelLine line, Request asked, OipMessage message) {
        var room = new AnswerRoom(host.room());
        Consumer<Outcome> deliver = outcome -> {
            try {
                deliver(asked, outcome);
            } finally {
                asked.release(room);
                asked.ended().run();
            }
        };
        try {
            RequestFit.Fitted fitted = asked.fit().apply(message, TensorRoom.unlimited());
            OipRequest request = read(fitted, TensorRoom.unlimited(), asked.caller());
            line.ask(request.question(), asked.patience(), answer -> {
                asked.caller().waited(answer.waited());
                Outcome outcome = answers
                        .of(() -> answers.to(fitted, answers.checked(request, answer.outputs(), room)));
                if (!(outcome instanceof Outcome.Away)) {
                    deliver.accept(outcome);
                    return;
                }
                // it has left that process; if the time ends before a thread asks again, it has ended in the wait
                asked.caller().waited(asked.patience().toNanos());
                if (inThread(asked, message) != Admission.TAKEN) {
                    deliver.accept(new Outcome.Busy("too many requests are waiting; try again"));
                }
            });
        } catch (InferenceException e) {
            deliver.accept(new Outcome.Malformed(e.getMessage()));
        } catch (RuntimeException | Error e) {
            deliver.accept(answers.unexpected(e));
        }
    }

    private void answer(Request asked, OipMessage message) {
        long now = host.now();
        asked.caller().waited(now - asked.at());
        Duration left = asked.patience().minusNanos(now - asked.at());
        if (left.isPositive() && asked.caller().begins()) {
            var room = new AnswerRoom(host.room());
            runs.begin(now, asked.patience());
            try {
                deliver(asked, answers.of(() -> infer(asked, message, left.plus(Host.MARGIN), now - asked.at(), room)));
            } finally {
                runs.end();
                asked.release(room);
            }
        }
    }

    /** @param queued how many nanoseconds it has waited already */
    private Outcome infer(Request asked, OipMessage message, Duration patience, long queued, AnswerRoom room) {
        // a model's process gets a copy of the values
        try (var body = new TensorRoom(host.room(), 1); var tensors = new TensorRoom(host.room(), 2)) {
            RequestFit.Fitted fitted = asked.fit().apply(message, body);
            OipRequest request = read(fitted, tensors, asked.caller());
            return answers.to(fitted,
                    answers.of(() -> answers.checked(request,
                            loaded.infer(request.question(), patience, nanos -> asked.caller().waited(queued + nanos)),
                            room)));
        } catch (InferenceException e) {
            return VersionAnswers.unread(e);
        }
    }

    private void deliver(Request asked, Outcome outcome) {
        host.pace().gave(outcome);
        if (host.now() - asked.at() < asked.patience().toNanos()) {
            asked.caller().outcome(outcome);
        }
    }

    private static OipRequest read(RequestFit.Fitted fitted, TensorRoom tensors, Caller caller)
            throws InferenceException {
        OipRequest request = OipReader.request(fitted.message(), tensors);
        request.question().id().ifPresent(caller::named);
        return request;
    }
}
