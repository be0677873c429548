package io.althing.cli.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.FormerNames;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.Listing;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.registry.command.Activity;
import io.althing.registry.values.ModelName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "entries", description = "Find entries by model, version, region, actor, action, rollout, request id and time, newest first. The answer is not verified; `prove` and `export` verify.")
final class EntriesCommand implements Callable<Integer> {
    private static final int PAGE = 500;

    /** What is shown of an entry. Its events may be of any release. */
    record Item(long auditIndex, Entry entry) {}

    record Entry(String time, Who actor, String action, List<Happened> events) {}

    record Who(String id) {}

    record Happened(String type, Optional<Activity> activity) {}

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private FilterOptions filter = new FilterOptions();

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20", description = "how many at most (default: ${DEFAULT-VALUE})")
    private int limit = 20;

    @Option(names = "--oldest", description = "oldest first")
    private boolean oldest;

    @Override
    public Integer call() {
        if (limit < 1) {
            throw UserError.usage("--limit must be at least 1");
        }
        filter.warnOfUnknown(cluster.err());
        ApiClient client = cluster.reader();
        var table = new TextTable("INDEX", "TIME", "WHO", "ACTION", "WHAT");
        int found = 0;
        Optional<String> next = Optional.empty();
        do {
            JsonNode page = client.need(ApiRequest.get(path(limit - found, next))).json();
            for (JsonNode item : Answers.items(page).toList()) {
                if (cluster.json()) {
                    cluster.writeItem(item, found == 0);
                } else {
                    row(table, Answers.read(Item.class, item));
                }
                found++;
            }
            next = Listing.next(page);
        } while (next.isPresent() && found < limit);
        if (cluster.json()) {
            cluster.endList(found == 0);
        } else {
            table.print(cluster.out(), "no entry fits");
        }
        cluster.out().flush();
        Stream.ofNullable(filter.filter().fields().get(EntryField.MODEL))
                .flatMap(model -> FormerNames.lines(FormerNames.of(client, ModelName.of(model))).stream())
                .forEach(line -> cluster.progress(line + "; the entries under that name are included"));
        if (next.isPresent()) {
            cluster.progress("stopped at the limit of " + limit + "; there may be more entries: raise --limit");
        }
        return ExitCode.OK;
    }

    private String path(int wanted, Optional<String> next) {
        EntryFilter conditions = filter.filter();
        StringBuilder path = new StringBuilder("/v1/audit/entries?order=").append(oldest ? "oldest" : "newest")
                .append("&limit=").append(Math.min(PAGE, wanted));
        conditions.from().ifPresent(time -> path.append("&since=").append(time));
        conditions.until().ifPresent(time -> path.append("&until=").append(time));
        conditions.fields().forEach((field, value) -> path.append('&').append(field.label()).append('=')
                .append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
        next.ifPresent(token -> path.append("&pageToken=").append(token));
        return path.toString();
    }

    private static void row(TextTable table, Item item) {
        Entry entry = item.entry();
        String what = entry.events().stream()
                .map(event -> event.type() + event.activity().map(EntriesCommand::activity).orElse("")).distinct()
                .collect(Collectors.joining(", "));
        table.row(item.auditIndex(), entry.time(), entry.actor().id(), entry.action(), what);
    }

    private static String activity(Activity activity) {
        return Stream
                .of(activity.caller().orElse(""), activity.model().map(ModelName::value).orElse(""), activity.what(),
                        activity.count() > 1 ? activity.count() + " times" : "")
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", ", " (", ")"));
    }
}
