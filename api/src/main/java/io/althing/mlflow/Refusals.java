package io.althing.mlflow;

import io.althing.http.Problem;
import io.althing.http.ProblemException;

/** Refusals in the words that programs which use MLflow look for. */
final class Refusals {
    private Refusals() {}

    static ProblemException invalid(String message) {
        return Problem.of("invalid-field", 400, message).asException();
    }

    static ProblemException missing(String parameter) {
        return invalid("Missing value for required parameter '" + parameter + "'.");
    }

    static ProblemException notFound(String message) {
        return Problem.of("not-found", 404, message).asException();
    }

    /** Clients ask again by themselves, so nothing may have been changed. */
    static ProblemException later(String message) {
        return Problem.of("unavailable", 503, message).asException();
    }

    static boolean is(Throwable failure, String kind) {
        return failure instanceof ProblemException refused && refused.problem().kind().equals(kind);
    }
}
