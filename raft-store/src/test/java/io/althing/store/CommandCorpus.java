package io.althing.store;

import io.althing.codec.Codecs;
import io.althing.codec.ProposalCodec;
import io.althing.registry.Town;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.store.kv.MemoryKeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Commands as builds wrote them to their logs, and what became of them. A line is a log record: the kind of command, the leader's stamp in
 * milliseconds, the bytes in base64, the outcome, and the chained digest after it; {@code story} begins another log. Commands are added and never
 * changed. Outcomes and digests change only with the feature level: a build that decides otherwise would disagree with its peers.
 */
final class CommandCorpus {
    private static final String STORY = "story";

    /** One command of a log. */
    @SuppressWarnings("ArrayRecordComponent")
    record Line(String kind, long stampMillis, byte[] payload, String outcome, String digest) {
        static Line parse(String line) {
            String[] fields = line.split(" ", -1);
            return new Line(fields[0], Long.parseLong(fields[1]), Base64.getDecoder().decode(fields[2]), fields[3],
                    fields[4]);
        }

        String text() {
            return String.join(" ", kind, Long.toString(stampMillis), Base64.getEncoder().encodeToString(payload),
                    outcome, digest);
        }
    }

    private CommandCorpus() {}

    /** The logs that are checked in. */
    static List<List<Line>> checkedIn() throws IOException {
        List<List<Line>> logs = new ArrayList<>();
        try (var in = CommandCorpus.class.getResourceAsStream("/io/althing/store/commands.corpus")) {
            if (in == null) {
                throw new IOException("commands.corpus is missing");
            }
            for (String line : new String(in.readAllBytes(), java.nio.charset.StandardCharsets.US_ASCII).lines()
                    .toList()) {
                if (line.equals(STORY)) {
                    logs.add(new ArrayList<>());
                } else {
                    logs.getLast().add(Line.parse(line));
                }
            }
        }
        return logs;
    }

    /** A log and the replica that applies it, command by command. */
    static final class Replica {
        private final Applier applier = new Applier(new MemoryKeyValue(),
                new Registry((key, statement, signature) -> signature.value().equals("signed " + key)),
                Codecs.create());

        /** What this build makes of the command. */
        Line apply(String kind, long stampMillis, byte[] payload) {
            var record = new LogRecord(applier.appliedIndex() + 1, Instant.ofEpochMilli(stampMillis), payload);
            Outcome outcome = applier.apply(List.of(record)).getFirst().orElseThrow().outcome();
            return new Line(kind, stampMillis, payload, switch (outcome) {
                case Outcome.Accepted accepted -> "accepted";
                case Outcome.Rejected rejected -> "rejected";
            }, applier.chainDigest().value());
        }
    }

    /** Writes the checked-in logs as this build decides them to the file that is named first; with a second argument, today's stories follow. */
    public static void main(String[] args) throws IOException {
        List<String> lines = new ArrayList<>();
        for (List<Line> log : checkedIn()) {
            lines.add(STORY);
            var replica = new Replica();
            log.forEach(line -> lines.add(replica.apply(line.kind(), line.stampMillis(), line.payload()).text()));
        }
        if (args.length > 1) {
            AuditReplayTest.stories().forEach(town -> add(town, lines));
        }
        Files.write(Path.of(args[0]), lines);
    }

    private static void add(Town town, List<String> lines) {
        lines.add(STORY);
        var codec = new ProposalCodec();
        var replica = new Replica();
        long stamp = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        for (Proposal proposal : town.asked()) {
            stamp += lines.size() % 3 == 0 ? -50 : 700;
            lines.add(
                    replica.apply(proposal.command().getClass().getSimpleName(), stamp, codec.encode(proposal)).text());
        }
    }
}
