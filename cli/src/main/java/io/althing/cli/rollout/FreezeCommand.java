package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.registry.Freeze;
import io.althing.registry.values.Region;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "freeze", description = {
        "Freeze rollouts until a time, including running ones and those requested later.",
        "Canaries keep their share and are still judged. Rollbacks work as always."})
public final class FreezeCommand implements Callable<Integer> {
    public static final String PATH = "/v1/freezes";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--until", paramLabel = "WHEN", description = "monday, 'monday 14:00', tomorrow, 18:00, 2026-01-31, 2026-01-31T12:00Z, or a length such as 12h or 3d. Times are in your zone; a day alone means 09:00")
    private Optional<String> until = Optional.empty();

    @Option(names = "--reason", description = "why; shown with every rollout that waits for it, and kept in the audit log")
    private Optional<String> reason = Optional.empty();

    @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "only these regions (default: all)")
    private List<Region> regions = List.of();

    @Option(names = "--models", split = ",", paramLabel = "MODEL,…", description = "only these models; 'fraud-*' is a prefix (default: all)")
    private List<String> models = List.of();

    @Option(names = "--list", description = "show the freezes, and begin none")
    private boolean list;

    @Override
    public Integer call() {
        if (list) {
            if (until.isPresent() || reason.isPresent() || !regions.isEmpty() || !models.isEmpty()) {
                throw UserError.usage("--list shows all freezes and begins none; leave out the other options");
            }
            return cluster.printItems(cluster.reader().need(ApiRequest.get(PATH)).json(), Freeze.class,
                    (freezes, out) -> {
                        print(freezes, out);
                        if (freezes.isEmpty()) {
                            out.println("no freezes");
                        }
                    });
        }
        if (until.isEmpty() || reason.isEmpty()) {
            throw UserError.usage("say until when and why, as in `althing freeze --until monday --reason weekend`;"
                    + " --list shows the freezes");
        }
        FreezeEnd.doubt(System.getenv().getOrDefault("TZ", ""), ZoneId.systemDefault()).ifPresent(doubt -> spec
                .commandLine().getErr().println("warning: " + doubt + "; name the zone, as in TZ=Europe/Berlin"));
        ObjectNode body = JsonNodes.object().put("reason", reason.get()).put("until",
                FreezeEnd.read(until.get(), ZonedDateTime.now(ZoneId.systemDefault())).toString());
        names(spec, "--regions", regions).forEach(body.withArray("regions")::add);
        names(spec, "--models", models).forEach(body.withArray("models")::add);
        ApiClient client = cluster.client("operator").connectedFirst();
        Decoded<Freeze> begun = client.need(ApiRequest.post(PATH, body).withKey(UUID.randomUUID().toString()))
                .decoded(Freeze.class);
        int exit = cluster.print(begun,
                (freeze, out) -> out.println(line(freeze) + "\nto lift it earlier: althing unfreeze " + freeze.id()));
        remarks(client, begun.value()).forEach(cluster::progress);
        return exit;
    }

    /** None if the freezes cannot be read. A repeated request gets its first answer, even if somebody has lifted the freeze since. */
    private static List<String> remarks(ApiClient client, Freeze begun) {
        try {
            List<Freeze> all = client.need(ApiRequest.get(PATH + "?consistency=linearizable").briefly())
                    .items(Freeze.class);
            List<Freeze> others = all.stream().filter(other -> !other.id().equals(begun.id())).toList();
            return others.size() < all.size()
                    ? others.stream()
                            .filter(other -> overlap(begun.models(), other.models())
                                    && (other.regions().isEmpty() || other.regions().stream().anyMatch(begun::isIn))
                                    && !excepted(begun.models(), other.except()))
                            .map(other -> "this does not replace " + line(other)).toList()
                    : List.of(
                            "warning: this freeze has ended already, or somebody has lifted it; see `althing freeze --list`");
        } catch (UserError unread) {
            return List.of();
        }
    }

    private static boolean overlap(List<String> names, List<String> others) {
        return names.isEmpty() || others.isEmpty() || names.stream()
                .anyMatch(name -> others.stream().anyMatch(other -> covers(name, other) || covers(other, name)));
    }

    private static boolean excepted(List<String> names, List<String> except) {
        return !names.isEmpty() && names.stream().allMatch(name -> except.stream()
                .anyMatch(lifted -> lifted.equals(name) || (lifted.endsWith("*") && covers(lifted, name))));
    }

    /** A name also stands for its segments, whose names follow it after a dot. */
    private static boolean covers(String name, String other) {
        return name.equals(other) || other.startsWith(name.endsWith("*") ? name.replace("*", "") : name + ".");
    }

    /** An empty list, as from variables that are not set, would mean all. */
    static List<String> names(CommandSpec spec, String option, List<?> given) {
        List<String> names = given.stream().map(name -> name.toString().strip()).distinct().toList();
        if (spec.commandLine().getParseResult().hasMatchedOption(option) && (names.isEmpty() || names.contains(""))) {
            throw UserError.usage(option + " has an empty name; give names, or leave the option out to mean all");
        }
        return names;
    }

    static void print(List<Freeze> freezes, PrintWriter out) {
        freezes.forEach(freeze -> out.println(line(freeze)));
    }

    public static String line(Freeze freeze) {
        return "freeze " + freeze.id() + ": " + joined("", freeze.models(), "all models")
                + joined(" in ", freeze.regions(), "") + joined(", except ", freeze.except(), "")
                + ", until " + FreezeEnd.written(freeze.until().atZone(ZoneId.systemDefault())) + ", by " + freeze.by()
                + ": " + Views.oneLine(freeze.reason());
    }

    private static String joined(String before, List<?> names, String none) {
        return names.isEmpty() ? none : before + Views.join(names);
    }

    /** The freezes that have not ended; none if the node refuses to tell. */
    static List<Freeze> active(ApiClient client) {
        try {
            return client.newest(ApiRequest.get(PATH + "?consistency=local")).items(Freeze.class);
        } catch (ApiProblemException _) {
            return List.of();
        }
    }
}
