package io.althing.history;

import io.althing.page.People;
import io.althing.page.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A postmortem as Markdown, for tickets and documents. */
public final class Markdown {
    private final StringBuilder out = new StringBuilder();

    private Markdown() {}

    public static String of(Postmortem postmortem) {
        var text = new Markdown();
        text.write(postmortem);
        return text.out.toString();
    }

    private void write(Postmortem p) {
        out.append("# Postmortem: ").append(plain(p.rollout().model() + " " + p.rollout().version())).append("\n\n");
        p.rollback().ifPresent(words -> out.append(plain(words)).append(".\n\n"));
        p.summary().forEach(sentence -> out.append(plain(sentence)).append(".\n"));
        heading("Who");
        out.append("- Requested by ").append(plain(People.requester(p.rollout()))).append('\n');
        p.rollout().approvals().forEach(approval -> out.append("- Approved by ").append(plain(People.approver(approval)
                + (approval.comment().isEmpty() ? "" : ": " + approval.comment()))).append('\n'));
        p.decidedBy().ifPresent(who -> out.append("- Decided by ").append(plain(who)).append('\n'));
        heading("What could be better");
        out.append(p.suggestions().isEmpty() ? "Nothing that was recorded suggests a change to the policies.\n" : "");
        p.suggestions().forEach(s -> out.append("- ").append(plain(s.fact())).append(". ").append(plain(s.advice()))
                .append(".\n"));
        heading("Regions");
        table(List.of("region", "outcome", "users had it for", "highest share", "vote", "why"), p.regions().stream()
                .map(part -> List.of(part.region().value(), part.outcome(),
                        part.exposure().map(e -> Words.duration(Duration.ofSeconds(e.seconds()))).orElse("–"),
                        part.exposure().map(e -> Words.share(e.highestWeightBasisPoints())).orElse("–"),
                        part.voted(),
                        part.why())));
        evidence(p);
        difference(p.difference());
        heading("Timeline");
        table(List.of("time (UTC)", "region", "what", "who", "audit entry"), p.timeline().stream()
                .map(e -> List.of(Words.time(e.time()), e.region().map(Object::toString).orElse("–"),
                        String.join("; ", e.what()), e.who(), Long.toString(e.auditIndex()))));
    }

    private void evidence(Postmortem p) {
        if (p.regions().stream().anyMatch(part -> !part.rates().isEmpty())) {
            heading("Evidence");
            out.append("Users whom each version failed, by each region's vote or the last step that it passed."
                    + " Totals over steps of different weights can mislead; the verdict compares check by check.\n\n");
            table(List.of("region", "metric", "new version", "version before"), p.regions().stream()
                    .flatMap(part -> part.rates().stream().map(metric -> List.of(part.region().value(),
                            metric.name(), metric.canary().harmful() + " of " + metric.canary().trials(),
                            metric.stable().harmful() + " of " + metric.stable().trials()))));
        }
    }

    private void difference(Optional<Difference> difference) {
        difference.ifPresent(d -> {
            heading("Difference from " + d.before());
            table(List.of("field", "before", "now"),
                    d.changes().stream().map(change -> List.of(change.field(), change.before(), change.after())));
        });
    }

    private void heading(String text) {
        out.append("\n## ").append(plain(text)).append("\n\n");
    }

    private void table(List<String> head, Stream<List<String>> rows) {
        row(head);
        out.append("|").append("---|".repeat(head.size())).append('\n');
        rows.forEach(this::row);
    }

    private void row(List<String> cells) {
        out.append(cells.stream().map(Markdown::plain).collect(Collectors.joining(" | ", "| ", " |\n")));
    }

    /** What people wrote, without meaning to Markdown or to HTML in it. An underscore inside a word has none. */
    private static String plain(String text) {
        return text.replaceAll("[\\s\\p{Cntrl}]+", " ")
                .replaceAll("([\\\\`*\\[\\]|<>#~]|(?<!\\p{Alnum})_|_(?!\\p{Alnum}))", "\\\\$1");
    }
}
