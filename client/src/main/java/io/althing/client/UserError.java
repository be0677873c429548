package io.althing.client;

/** An error with everything its reader needs in one or two lines; printed without a stack trace. */
public class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final ErrorKind kind;
    private String rule = "";
    private String subject = "";

    /**
     * @param exitCode one of {@link ExitCode}
     * @param message what is wrong and what to do
     */
    public UserError(int exitCode, String message) {
        this(exitCode, ErrorKind.of(exitCode), message);
    }

    UserError(int exitCode, ErrorKind kind, String message) {
        super(message);
        this.exitCode = exitCode;
        this.kind = kind;
    }

    public UserError(int exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.kind = ErrorKind.of(exitCode);
    }

    /** Something that the command names is not in the cluster. */
    public static UserError notFound(String message) {
        return notFound(ExitCode.REFUSED, message);
    }

    /** @param exitCode for a script that has not asked for detailed ones */
    public static UserError notFound(int exitCode, String message) {
        return new UserError(exitCode, ErrorKind.NOT_FOUND, message);
    }

    /** @param exitCode for a script that has not asked for detailed ones */
    public static UserError notNow(int exitCode, String message) {
        return new UserError(exitCode, ErrorKind.NOT_NOW, message);
    }

    /** A mistake on the command line or in a file it names. */
    public static UserError usage(String message) {
        return new UserError(ExitCode.USAGE, message);
    }

    /** Gives the error a stable word, by which a script tells it from others of its kind. */
    public UserError withRule(String word) {
        rule = word;
        return this;
    }

    /** Notes what the text is about and names first, such as a region. */
    public UserError about(String named) {
        subject = named;
        return this;
    }

    /** The text, as one of several about different subjects. */
    public String textAbout(String named) {
        return subject.equals(named) ? text() : named + ": " + text();
    }

    /** Empty if it has none. */
    public String rule() {
        return rule;
    }

    /** What is wrong and what to do, in one or two lines. */
    public String text() {
        String message = getMessage();
        return message == null ? "" : message;
    }

    /** The process's exit code. */
    public int exitCode() {
        return exitCode;
    }

    /** The process's exit code for a script that has asked for detailed ones. */
    public int detailedExitCode() {
        return switch (kind) {
            case ALREADY_EXISTS -> ExitCode.EXISTS;
            case NOT_FOUND -> ExitCode.NOT_FOUND;
            case NOT_NOW -> ExitCode.NOT_NOW;
            case REFUSED, USAGE, UNAVAILABLE, OUTCOME_UNKNOWN -> exitCode;
        };
    }

    public ErrorKind kind() {
        return kind;
    }
}
