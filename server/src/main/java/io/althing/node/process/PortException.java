package io.althing.node.process;

/** Nobody can listen on a configured address. The message says why and what to do. */
public final class PortException extends Exception {
    private static final long serialVersionUID = 1L;

    PortException(String message, Throwable cause) {
        super(message, cause);
    }
}
