package io.althing.cli.catalog;

import io.althing.answer.ModelStatus;
import io.althing.answer.VersionStatus;
import io.althing.catalog.Stage;
import io.althing.cli.artifact.ArtifactCommands;
import io.althing.cli.view.Views;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.values.VersionId;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How models and versions look to a person. */
public final class CatalogViews {
    static final String NO_VERSIONS = "no versions yet; `althing version register MODEL VERSION FILE` registers one";
    private static final int NAMED = 20;
    /** Of a tag's value; a prompt may fill pages. */
    private static final int SHOWN_CHARACTERS = 200;

    private CatalogViews() {}

    /** @param none what to say if there are none */
    static void models(List<ModelStatus> models, String none, PrintWriter out) {
        TextTable table = new TextTable("MODEL", "OWNER", "DESCRIPTION");
        models.forEach(model -> table.row(model.row().name(), model.row().owner(),
                model.title().map(title -> "\"" + title + "\" ").orElse("") + model.row().description()));
        table.print(out, none);
    }

    static void model(ModelStatus model, PrintWriter out) {
        String description = model.row().description();
        out.println(model.row().name() + model.title().map(title -> " (\"" + title + "\")").orElse("")
                + ", owner " + model.row().owner() + (description.isEmpty() ? "" : ": " + description));
        tags(model.tags(), out);
    }

    private static void tags(Map<String, String> tags, PrintWriter out) {
        tags.forEach((key,
                value) -> out.println("tag " + key + ": " + (value.codePointCount(0, value.length()) > SHOWN_CHARACTERS
                        ? value.substring(0, value.offsetByCodePoints(0, SHOWN_CHARACTERS))
                                + "… (-o json has all of it)"
                        : value)));
    }

    /** The versions of one model. */
    static void versions(List<VersionStatus> versions, String none, PrintWriter out) {
        TextTable table = new TextTable("VERSION", "STATE", "STAGE", "VERIFIED IN", "ARTIFACT", "METRICS",
                "DESCRIPTION");
        versions.forEach(v -> table.row(v.row().version(), state(v), stage(v.stage()), Views.join(v.row().verifiedIn()),
                v.row().artifacts().isEmpty() ? "" : Views.shortDigest(v.row().artifacts().getFirst().digest()),
                metrics(v.row()), v.row().description()));
        table.print(out, none);
    }

    static void versionsOfModels(List<VersionStatus> versions, String none, PrintWriter out) {
        TextTable table = new TextTable("MODEL", "VERSION", "STATE", "STAGE", "CREATED", "METRICS", "DESCRIPTION");
        versions.forEach(v -> table.row(v.row().model(), v.row().version(), state(v), stage(v.stage()),
                v.row().createdAt(), metrics(v.row()), v.row().description()));
        table.print(out, none);
    }

    private static String metrics(ModelVersion version) {
        return version.metrics().entrySet().stream().map(e -> e.getKey() + "=" + e.getValue())
                .collect(Collectors.joining(" "));
    }

    static void version(VersionStatus version, PrintWriter out) {
        ModelVersion row = version.row();
        out.println(row.model() + " " + row.version() + (lacksFiles(row)
                ? " has no files in the registry, so it cannot be rolled out"
                : " is " + state(version)
                        + (row.artifacts().isEmpty()
                                ? "; it needs no files"
                                : "; verified in " + Views.orNone(Views.join(row.verifiedIn())))));
    }

    /** A reference and a prompt are ready without any. */
    public static boolean lacksFiles(ModelVersion version) {
        return version.artifacts().isEmpty() && !version.ready();
    }

    public static boolean lacksSignature(ModelVersion version) {
        return (version.ioSchema().inputs().isEmpty() || version.ioSchema().outputs().isEmpty())
                && version.artifacts().stream().map(Artifact::format).anyMatch(IoSchema::isNeededBy);
    }

    private static String state(VersionStatus version) {
        if (version.quarantine().isPresent()) {
            return "quarantined (" + version.quarantine().get() + ")";
        }
        if (lacksFiles(version.row())) {
            return "without files";
        }
        if (lacksSignature(version.row())) {
            return "without signature";
        }
        return version.row().ready() ? "ready" : "pending";
    }

    private static String stage(Stage stage) {
        return Views.word(stage).replace('-', ' ');
    }

    /** What people may change of a version. */
    static void edited(VersionStatus version, PrintWriter out) {
        version(version, out);
        String regions = version.stages().entrySet().stream().map(each -> each.getKey() + ": " + stage(each.getValue()))
                .collect(Collectors.joining(", "));
        out.println("stage: " + stage(version.stage()) + (regions.isEmpty() ? "" : " (" + regions + ")"));
        version.number().filter(number -> !number.toString().equals(version.row().version().value()))
                .ifPresent(number -> out.println("number for MLflow's clients: " + number));
        if (version.declaredStage() != DeclaredStage.NONE) {
            out.println("stage for MLflow's clients: " + Views.word(version.declaredStage()));
        }
        if (!version.row().description().isEmpty()) {
            out.println("description: " + version.row().description());
        }
        tags(version.tags(), out);
    }

    /** The versions that are made from one, that have it as their base, and that have it as a component. */
    record Offspring(List<VersionId> children, List<VersionId> microVersions, List<Dependency> componentOf) {}

    /** @param parent in words */
    static void wholeVersion(VersionStatus version, Offspring offspring, Optional<String> parent, PrintWriter out) {
        ModelVersion row = version.row();
        edited(version, out);
        out.println("registered: " + row.createdAt() + version.registeredBy().map(" by "::concat).orElse(""));
        version.origin().stream()
                .flatMap(origin -> Stream.of(line("source", origin.source()), line("files at", origin.location()),
                        line("run's page", origin.runLink()), line("logged model", origin.loggedModel())))
                .flatMap(Optional::stream).forEach(out::println);
        ArtifactCommands.table(row.artifacts(), out);
        tensors("input", row.ioSchema().inputs(), out);
        tensors("output", row.ioSchema().outputs(), out);
        if (lacksSignature(row)) {
            out.println("its inputs and outputs are not known, so it cannot be rolled out");
        }
        row.metrics().forEach((name, value) -> out.println("metric " + name + ": " + value));
        madeOf(row.lineage(), parent, out);
        if (!offspring.children().isEmpty() || version.hasDependents().isEmpty()) {
            out.println(
                    "made from this: " + (offspring.children().isEmpty() ? "no version" : some(offspring.children())));
        }
        if (!offspring.microVersions().isEmpty()) {
            out.println("micro-versions: " + some(offspring.microVersions()));
        }
        if (!offspring.componentOf().isEmpty()) {
            out.println("component of: " + some(offspring.componentOf()));
        }
    }

    private static Optional<String> line(String name, Optional<?> value) {
        return value.map(Object::toString).filter(text -> !text.isEmpty()).map((name + ": ")::concat);
    }

    private static void tensors(String kind, List<IoSchema.Tensor> tensors, PrintWriter out) {
        tensors.forEach(t -> out.println(kind + " " + t.name() + ": " + t.datatype() + " " + JsonNodes.tree(t.shape())
                + (t.isOptional() ? ", optional" : "")
                + t.fill().map(fill -> ", filled with " + JsonNodes.tree(fill)).orElse("")));
    }

    private static void madeOf(Lineage lineage, Optional<String> parent, PrintWriter out) {
        List<String> lines = Stream.concat(Stream.of(line("base", lineage.base()), line("code", lineage.code()),
                line("components", lineage.components().map(Views::join)), line("dataset", lineage.dataset()),
                line("datasets", lineage.datasets().map(Views::join)),
                line("features", lineage.features().map(Views::join)),
                line("parent", parent), line("run", lineage.run()), line("trainer", lineage.trainer()))
                .flatMap(Optional::stream),
                lineage.parameters().entrySet().stream().map(p -> "parameter " + p.getKey() + ": " + p.getValue()))
                .toList();
        out.println(lines.isEmpty() ? "made of: not recorded" : "made of:");
        lines.forEach(line -> out.println("  " + line));
    }

    /** The first names, and how many more there are. */
    static String some(List<?> names) {
        return Views.join(names.stream().limit(NAMED).toList())
                + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "");
    }
}
