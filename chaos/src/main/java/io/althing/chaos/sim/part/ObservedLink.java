package io.althing.chaos.sim.part;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.link.RegistryLink;
import io.althing.registry.ModelVersion;
import io.althing.registry.command.Command;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.concurrent.CompletableFuture;

/** Listens in on an agent's line: what it signed, and when it last heard the registry with a quorum. */
final class ObservedLink implements RegistryLink {
    private final Region region;
    private final RegistryLink line;
    private final SimAgent.Dependencies around;
    private final SimRun life;
    private long freshAt;

    ObservedLink(Region region, RegistryLink line, SimAgent.Dependencies around, SimRun life) {
        this.region = region;
        this.line = line;
        this.around = around;
        this.life = life;
    }

    /** When the newest linearizable view was asked for. */
    long freshAt() {
        return freshAt;
    }

    @Override
    public CompletableFuture<RegistryAnswer<RegionView>> view(Freshness freshness) {
        long asked = around.agenda().now();
        CompletableFuture<RegistryAnswer<RegionView>> answer = line.view(freshness);
        CompletableFuture<RegistryAnswer<RegionView>> _ = answer.whenComplete((view, failure) -> {
            if (freshness == Freshness.LINEARIZABLE && view instanceof RegistryAnswer.Accepted && !life.over()) {
                freshAt = asked;
                around.promises().serving().heard(region, asked);
            }
        });
        return answer;
    }

    @Override
    public CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command) {
        SignedStatement.signature(command).ifPresent(around.promises()::signed);
        return line.tell(requestId, command);
    }

    @Override
    public CompletableFuture<RegistryAnswer<Blob>> blob(Sha256 digest) {
        return line.blob(digest);
    }

    @Override
    public CompletableFuture<RegistryAnswer<ModelVersion>> version(ModelName model, VersionId version) {
        return line.version(model, version);
    }

    @Override
    public void onEvent(Runnable wake) {
        line.onEvent(wake);
    }

    @Override
    public void close() {
        line.close();
    }
}
