package io.althing.node.process;

import io.althing.client.FileErrors;
import io.althing.raft.machine.FatalError;
import io.althing.store.kv.KeyValueFault;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The life of a process: start, serve until told to stop, stop cleanly, or say in one line why not. */
public final class ServerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);
    private static final String LAUNCHER = "althing.launcher";
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    private ServerProcess() {}

    /** Why the process ends. */
    private static final class Exit {
        private volatile ProcessExit reason = ProcessExit.STOPPED;
    }

    /** Builds what the process is; told how to report that it can do no more. */
    public interface Start {
        AutoCloseable start(Consumer<FatalError> onFatal) throws Exception;
    }

    /** Runs it in this thread until SIGTERM, SIGINT or a fatal error. */
    public static ProcessExit run(String what, Start start, Function<Exception, ProcessExit> exits) {
        Stopping stopping = new Stopping(Thread.currentThread());
        Exit exit = new Exit();
        Runtime.getRuntime().addShutdownHook(new Thread(stopping::stopAndWait, "stop"));
        endWithLauncher(stopping);
        try (CloseStack closeStack = new CloseStack()) {
            closeStack.push(start.start(fatal -> fence(what, fatal, exit, stopping)));
            stopping.up();
            LOG.info("{} is up", what);
            stopping.awaitRequest();
            LOG.info("{} stops", what);
            Thread.setDefaultUncaughtExceptionHandler(ServerProcess::whileStopping);
        } catch (InterruptedException e) {
            LOG.info("{} was stopped before it was up", what);
        } catch (Exception e) {
            if (stopping.interruptedStart()) {
                LOG.info("{} was stopped before it was up ({})", what, e.toString());
            } else {
                Exception why = e instanceof AccessDeniedException denied
                        ? new ConfigException(FileErrors.with(denied), denied)
                        : e;
                exit.reason = exits.apply(why);
                report(what, why, exit.reason);
            }
        } catch (LinkageError | AssertionError e) {
            exit.reason = ProcessExit.CRASHED;
            report(what, e, exit.reason);
        }
        stopping.over();
        return exit.reason;
    }

    /** A process started by a launcher on this machine stops when the launcher is gone, however and whenever it went. */
    private static void endWithLauncher(Stopping stopping) {
        Optional.ofNullable(Long.getLong(LAUNCHER))
                .ifPresent(launcher -> Thread.ofPlatform().name("launcher").daemon().start(() -> {
                    while (!isOrphanOf(launcher)) {
                        LockSupport.parkNanos(LOOK_EVERY.toNanos());
                    }
                    LOG.info("process {}, which started this one, is gone", launcher);
                    stopping.stopAndWait();
                }));
    }

    /** A killed launcher counts as alive until somebody waits for it, in a container perhaps never; its children change their parent at once. */
    private static boolean isOrphanOf(long launcher) {
        return ProcessHandle.current().parent().filter(parent -> parent.pid() != launcher).isPresent();
    }

    private static void fence(String what, FatalError fatal, Exit exit, Stopping stopping) {
        if (stopping.interruptedStart()) {
            LOG.info("{} was stopped while it started ({})", what, fatal.detail());
            return;
        }
        switch (fatal.kind()) {
            case DIVERGED -> {
                LOG.error("{} stopped itself because its data differs from the majority's: {}. {}", what,
                        fatal.detail(),
                        Divergence.REMEDY);
                exit.reason = ProcessExit.DIVERGED;
            }
            case OLD_COPY -> {
                LOG.error("{} stopped itself: {}", what, fatal.detail());
                exit.reason = ProcessExit.WIPED;
            }
            case BUILD_TOO_OLD -> {
                LOG.error("{} stopped itself because it cannot apply an entry of the log: {}", what, fatal.detail());
                exit.reason = ProcessExit.BUILD_TOO_OLD;
            }
            case STATE_MACHINE -> {
                LOG.error("{} stopped itself after a fault in its storage or state: {}", what, fatal.detail());
                exit.reason = ProcessExit.FENCED;
            }
            case DISK_FULL -> {
                LOG.error("{} stopped itself because {}. Its data is sound: make room, and start it again", what,
                        fatal.detail());
                exit.reason = ProcessExit.FENCED;
            }
            case LOG, SNAPSHOT, OTHER -> {
                LOG.error(
                        "{} stopped itself after a fault: {} ({}). Check the disk, and restart it; if it stops again, remove it and "
                                + "add an empty node under a new name (`althing cluster replace` does both)",
                        what, fatal.detail(), fatal.kind());
                exit.reason = ProcessExit.FENCED;
            }
        }
        stopping.request();
    }

    private static void report(String what, Throwable e, ProcessExit exit) {
        if (exit == ProcessExit.CRASHED && !(e instanceof ConfigException || e instanceof KeyValueFault.DiskFull)) {
            LOG.error("{} did not start (exit code {})", what, exit.code(), e);
        } else {
            LOG.error("{} did not start (exit code {}): {}", what, exit.code(), e.getMessage());
        }
    }

    /** Workers that end late find their event loop gone, and their traces would hide why the process stops. */
    private static void whileStopping(Thread thread, Throwable failure) {
        if (!(failure instanceof RejectedExecutionException)) {
            LOG.warn("{} failed during the stop", thread.getName(), failure);
        }
    }
}
