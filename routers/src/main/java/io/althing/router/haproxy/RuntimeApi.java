package io.althing.router.haproxy;

import io.althing.router.Listening;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One HAProxy's runtime API. Each command has its own connection, so it reaches the newest process after a reload. Any thread. */
record RuntimeApi(String socket, Path map) {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int LONGEST_ANSWER = 8 << 20;
    /** Of {@code show stat}. */
    private static final int STATUS_COLUMN = 17;

    /** The map's values by model. */
    Map<String, String> entries() throws IOException {
        Map<String, String> entries = new HashMap<>();
        for (String line : ask("show map " + map).lines().toList()) {
            String[] field = line.split(" ", 3);
            if (!line.startsWith("0x") || field.length < 2) {
                throw new IOException("it does not show the map " + map + ": " + line);
            }
            entries.putIfAbsent(field[1], field.length == 3 ? field[2] : "");
        }
        return entries;
    }

    void put(String model, String entry) throws IOException {
        String words = " map " + map + " " + model + " " + entry;
        String complaint = ask("set" + words);
        if (complaint.startsWith("entry not found")) {
            complaint = ask("add" + words);
        }
        if (!complaint.isEmpty()) {
            throw new IOException("it does not change the map " + map + ": " + complaint);
        }
    }

    /** Why the backend can take no requests; empty if it can. */
    Optional<String> unready(String backend) throws IOException {
        Optional<String> status = ask("show stat -1 2 -1").lines().map(line -> line.split(",", -1))
                .filter(column -> column.length > STATUS_COLUMN && column[0].equals(backend))
                .map(column -> column[STATUS_COLUMN]).findFirst();
        return status.equals(Optional.of("UP"))
                ? Optional.empty()
                : Optional.of("HAProxy at " + socket
                        + (status.isEmpty() ? " has no backend " : " has no server up in backend ") + backend);
    }

    /** A channel has no time limit, but closes when its thread is interrupted. */
    private String ask(String command) throws IOException {
        var answer = new FutureTask<>(() -> {
            try (SocketChannel channel = SocketChannel.open(address())) {
                Channels.newOutputStream(channel).write((command + "\n").getBytes(StandardCharsets.UTF_8));
                String said = new String(Channels.newInputStream(channel).readNBytes(LONGEST_ANSWER),
                        StandardCharsets.UTF_8);
                if (!said.endsWith("\n")) {
                    throw new IOException("it closed the connection");
                }
                return said.strip();
            }
        });
        Thread.startVirtualThread(answer);
        try {
            return answer.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("it does not answer (" + (e.getCause() == null ? "time is up" : e.getCause()) + ")",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            answer.cancel(true);
        }
    }

    SocketAddress address() {
        if (socket.startsWith("/")) {
            return UnixDomainSocketAddress.of(socket);
        }
        InetSocketAddress written = Listening.address("socket", socket);
        return new InetSocketAddress(written.getHostString(), written.getPort());
    }
}
