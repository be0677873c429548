package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.RolloutStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.Freeze;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.Segment;
import io.althing.registry.values.Actor;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "unfreeze", description = "Lift a freeze before its end, or lift it for some models. Shows the freezes that remain.")
public final class UnfreezeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "FREEZE", arity = "0..1", description = "its id; without it the only one, or the only one for --models, whoever began it")
    private Optional<FreezeId> freeze = Optional.empty();

    @Option(names = "--models", split = ",", paramLabel = "MODEL,…", description = "only for these, as for an urgent fix. Their waiting rollouts go on, so first abort one that should not. The other models stay frozen, but for segments that are frozen only with these")
    private List<String> models = List.of();

    @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log")
    private String reason = "";

    @Override
    public Integer call() throws InterruptedException {
        List<String> names = FreezeCommand.names(spec, "--models", models);
        ApiClient client = cluster.client("operator");
        Optional<Freeze> unnamed = freeze.isPresent() ? Optional.empty() : only(client, names);
        Optional<FreezeId> id = freeze.or(() -> unnamed.map(Freeze::id));
        if (id.isEmpty()) {
            return cluster.print(remaining(client), (_, out) -> out.println("no freezes"));
        }
        List<String> segments = names.isEmpty() ? List.of() : released(client, id.get(), names);
        Optional<List<Rollout>> rollouts = underWay(client, id.get(),
                Stream.concat(names.stream(), segments.stream()).toList());
        List<RolloutStatus> before = rollouts.orElse(List.of()).stream()
                .flatMap(rollout -> RolloutWarnings.shownIfReadable(client, rollout.id()).stream()).toList();
        ApiResponse answer = lift(client, id.get(), names);
        List<Freeze> left = answer.items(Freeze.class);
        unnamed.filter(found -> left.stream().noneMatch(each -> each.id().equals(found.id())))
                .ifPresent(found -> cluster.progress("this was " + FreezeCommand.line(found)));
        before.forEach(shown -> RolloutWarnings.ofWaiver(cluster, shown));
        if (rollouts.isEmpty()) {
            cluster.progress((names.isEmpty() ? "the" : "these models'")
                    + " rollouts could not be read; to see which go on: althing rollout list --active");
        } else if (names.isEmpty()) {
            RolloutWarnings.awaitQuestions(client, rollouts.get());
            for (Rollout rollout : rollouts.get()) {
                RolloutWarnings.ofHalt(cluster, rollout,
                        RolloutWarnings.shownIfReadable(client, rollout.id()));
            }
        } else {
            RolloutWarnings.awaitFirstSteps(client, rollouts.get());
            RolloutWarnings.awaitQuestions(client, rollouts.get());
            rollouts.get().forEach(rollout -> tellOf(client, rollout));
        }
        String lifted = "freeze " + id.get() + " is lifted"
                + (names.isEmpty() ? "" : " for " + String.join(", ", names))
                + (segments.isEmpty() ? "" : ", and with that for the segments " + String.join(", ", segments));
        return cluster.print(answer, (_, out) -> {
            out.println(lifted + (left.isEmpty() ? "; no freeze remains" : ". These remain:"));
            FreezeCommand.print(left, out);
        });
    }

    private ApiResponse lift(ApiClient client, FreezeId id, List<String> names) {
        ObjectNode body = JsonNodes.object().put("reason", reason);
        names.forEach(body.withArray("models")::add);
        try {
            return client.need(ApiRequest.post(FreezeCommand.PATH + "/" + id + "/lift", body)
                    .withKey(UUID.randomUUID().toString()));
        } catch (ApiProblemException refused) {
            throw refused.problem().rule().equals("not-frozen") && names.size() > 1
                    ? refused.saying(
                            refused.problem().detail() + ". Nothing was lifted; repeat the command without that name")
                    : refused;
        }
    }

    /** Whoever makes way for a fix may not know of the rollout that has waited, nor that the fix still waits. */
    private void tellOf(ApiClient client, Rollout rollout) {
        cluster.progress("this freeze no longer holds the rollout of " + rollout.model() + " " + rollout.version()
                + "; to take it back in all its regions: "
                + RolloutWarnings.wayBack(rollout));
        RolloutWarnings.ofHalt(cluster, rollout, Optional.empty());
        RolloutWarnings.ofWaits(cluster, client, rollout);
    }

    /** The rollouts that the freeze holds, of these models or of all; empty if they cannot be read. */
    private static Optional<List<Rollout>> underWay(ApiClient client, FreezeId id, List<String> models) {
        var own = new Actor.Limits(models, List.of());
        try {
            Optional<Freeze> freeze = find(client, id);
            return Optional.of(Listing.of(client, "/v1/rollouts?consistency=linearizable&active=true", Rollout.class)
                    .stream()
                    .filter(rollout -> (rollout.state().active() || rollout.state() == State.MONITORING)
                            && own.include(rollout.model())
                            && freeze
                                    .filter(one -> ModelFreezes.of(client, rollout.model()).holds(one, rollout.scope()))
                                    .isPresent())
                    .toList());
        } catch (UserError unanswered) {
            return Optional.empty();
        }
    }

    private static Optional<Freeze> find(ApiClient client, FreezeId id) {
        return remaining(client).items(Freeze.class).stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /** The segments that the freeze holds only because it names one of these models. */
    private static List<String> released(ApiClient client, FreezeId id, List<String> models) {
        return find(client, id).stream().flatMap(freeze -> {
            var own = new Actor.Limits(Stream.concat(freeze.models().stream(), freeze.except().stream()).toList(),
                    List.of());
            return models.stream().filter(model -> freeze.models().contains(model) && !model.endsWith("*"))
                    .flatMap(model -> client.need(ApiRequest.get("/v1/models/" + model + "/segments"))
                            .items(Segment.class).stream())
                    .map(Segment::servedBy).filter(segment -> !own.include(segment));
        }).map(ModelName::value).toList();
    }

    private static ApiResponse remaining(ApiClient client) {
        return client.need(ApiRequest.get(FreezeCommand.PATH + "?consistency=linearizable"));
    }

    private Optional<Freeze> only(ApiClient client, List<String> models) {
        List<Freeze> all = remaining(client).items(Freeze.class);
        if (all.size() <= 1) {
            return all.stream().findFirst();
        }
        List<Predicate<Freeze>> wanted = models.stream().map(name -> freezesOf(client, name)).toList();
        List<Freeze> theirs = all.stream().filter(each -> wanted.stream().anyMatch(model -> model.test(each)))
                .toList();
        if (theirs.size() == 1) {
            return Optional.of(theirs.getFirst());
        }
        // a freeze may name a model that was deleted since
        List<String> listed = all.stream().flatMap(each -> each.models().stream())
                .toList();
        models.stream().filter(name -> !listed.contains(name)).forEach(name -> requireModel(client, name));
        if (theirs.isEmpty() && !models.isEmpty()) {
            throw UserError.notNow(ExitCode.USAGE, "no freeze holds " + String.join(", ", models)
                    + "; `althing freeze --list` shows the freezes");
        }
        if (models.isEmpty()) {
            throw UserError.usage("there are " + all.size() + " freezes; name one, as in `althing unfreeze ID`:\n"
                    + all.stream().map(FreezeCommand::line).collect(Collectors.joining("\n")));
        }
        String held = IntStream.range(0, models.size()).filter(i -> theirs.stream().anyMatch(wanted.get(i)))
                .mapToObj(models::get).collect(Collectors.joining(", "));
        throw UserError.usage(theirs.size() + " freezes hold " + held + "; lift one at a time:\n"
                + theirs.stream()
                        .map(freeze -> FreezeCommand.line(freeze) + "\n  althing unfreeze " + freeze.id()
                                + " --models '"
                                + IntStream.range(0, models.size()).filter(i -> wanted.get(i).test(freeze))
                                        .mapToObj(models::get).collect(Collectors.joining(","))
                                + "'" + (reason.isEmpty() ? "" : " --reason '" + reason.replace("'", "'\\''") + "'"))
                        .collect(Collectors.joining("\n")));
    }

    private static void requireModel(ApiClient client, String name) {
        if (!name.endsWith("*") && client.send(ApiRequest.get("/v1/models/" + name)).status() == 404) {
            throw UserError.notFound(ExitCode.USAGE, "there is no model '" + name + "'; see `althing model list`");
        }
    }

    /** For a pattern, those that may hold one of its models. */
    private static Predicate<Freeze> freezesOf(ApiClient client, String name) {
        if (!name.endsWith("*")) {
            return ModelFreezes.of(client, named(name))::holds;
        }
        String stem = name.replace("*", "");
        Predicate<Freeze> named = freeze -> freeze.models().isEmpty()
                || freeze.models().stream().filter(frozen -> !freeze.except().contains(frozen))
                        .anyMatch(frozen -> frozen.startsWith(stem)
                                || stem.startsWith(frozen.endsWith("*") ? frozen.replace("*", "") : frozen + "."));
        return named.and(freeze -> freeze.except().stream()
                .noneMatch(lifted -> lifted.endsWith("*") && stem.startsWith(lifted.replace("*", ""))));
    }

    private static ModelName named(String name) {
        try {
            return new ModelName(name);
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, "--models: " + e.getMessage(), e);
        }
    }
}
