package io.althing.console;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.RolloutSubjects;
import io.althing.history.Happened;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** An entry of the audit log in words, with links to the models and rollouts that it speaks of. */
public record StoryLine(Happened entry, List<Link> links) {
    /** A region's return may name hundreds. */
    private static final int MOST = 3;

    public StoryLine {
        links = List.copyOf(links);
    }

    /** A link to another page of the console. */
    public record Link(String words, String address) {}

    /** For a page that is about the entries' rollout anyway. */
    public static List<StoryLine> bare(List<Happened> entries) {
        return entries.stream().map(entry -> new StoryLine(entry, List.of())).toList();
    }

    /** @param fields what the entry is found by */
    static StoryLine of(Happened entry, Map<EntryField, Set<String>> fields, RolloutSubjects subjects) {
        Set<String> models = fields.getOrDefault(EntryField.MODEL, Set.of());
        return new StoryLine(entry.about(models), Stream.concat(
                models.stream().limit(MOST).map(model -> new Link(model, "/console/models/" + model)),
                fields.getOrDefault(EntryField.ROLLOUT, Set.of()).stream().limit(MOST)
                        .flatMap(id -> subjects.of(id).stream().map(subject -> new Link(
                                "rollout of " + (models.size() > 1 ? subject.model() + " " : "") + subject.version(),
                                "/console/rollouts/" + id))))
                .toList());
    }
}
