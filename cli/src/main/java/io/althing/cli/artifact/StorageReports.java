package io.althing.cli.artifact;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.artifacts.ArtifactSweep;
import io.althing.artifacts.Usage;
import io.althing.backup.Manifest;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** What each region says of its own storage. */
final class StorageReports {
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private StorageReports() {}

    /** Prints the answers that came, and gives the exit code of a region that failed. */
    static <T> int ask(ClusterOptions cluster, ApiClient client, ApiRequest request, Class<T> type,
            BiConsumer<Map<String, T>, PrintWriter> view) {
        Map<String, T> regions = new LinkedHashMap<>();
        ObjectNode all = JsonNodes.object();
        ArrayNode items = all.putArray("items");
        SortedMap<String, UserError> failed = new TreeMap<>();
        for (String region : client.places().stream().map(ApiClient.Place::region).distinct().toList()) {
            try {
                Decoded<T> answer = client.only(region).need(request.within(PATIENCE)).decoded(type);
                regions.put(region, answer.value());
                ObjectNode item = items.addObject().put("region", region);
                answer.json().properties().forEach(field -> item.set(field.getKey(), field.getValue()));
            } catch (UserError e) {
                failed.put(region, e);
            }
        }
        if (items.isEmpty()) {
            throw failed.firstEntry().getValue();
        }
        failed.forEach((region, why) -> cluster.err().println("warning: " + region + " is left out: " + why.text()));
        int printed = cluster.print(all, (_, out) -> view.accept(regions, out));
        return failed.values().stream().map(UserError::exitCode).findFirst().orElse(printed);
    }

    static void usage(Map<String, Usage> regions, PrintWriter out) {
        var table = new TextTable("REGION", "MODEL", "VERSIONS", "SIZE", "COST/MONTH");
        regions.forEach((region, usage) -> {
            usage.models().forEach(
                    model -> row(table, region, model.model().value(), Long.toString(model.versions()), model.size()));
            row(table, region, "(stored files)", "-", usage.storedFiles());
            row(table, region, "(other)", "-", usage.other());
            row(table, region, "(total)", "-", usage.total());
        });
        table.print(out, "no regions");
    }

    private static void row(TextTable table, String region, String what, String versions, Usage.Amount amount) {
        table.row(region, what, versions, size(amount.bytes()),
                amount.monthlyCost().map(BigDecimal::toPlainString).orElse("-"));
    }

    static void pruned(Map<String, ArtifactSweep.Result> regions, PrintWriter out, boolean dryRun) {
        var table = new TextTable("REGION", "MODEL", "VERSION", "REGISTERED", "SIZE");
        regions.forEach((region, swept) -> swept.versions().forEach(version -> table.row(region, version.model(),
                version.version(), version.createdAt(), size(version.bytes()))));
        table.print(out, "no version is past its retention");
        regions.forEach((region, swept) -> out.println(region + (dryRun ? " would free " : " freed ")
                + size(swept.freedBytes())
                + (swept.laterBytes() == 0
                        ? ""
                        : "; " + size(swept.laterBytes()) + " more can go a day after their upload, or with --now")));
    }

    private static String size(long bytes) {
        return bytes < (1 << 20) ? bytes + " B" : Manifest.size(bytes);
    }
}
