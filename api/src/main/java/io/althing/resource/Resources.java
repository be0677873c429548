package io.althing.resource;

import io.althing.artifacts.ArtifactStore;
import io.althing.checkpoint.CheckpointService;
import io.althing.console.AgentPages;
import io.althing.console.AgentResource;
import io.althing.console.ConsoleResource;
import io.althing.events.EventsResource;
import io.althing.history.History;
import io.althing.http.ApiContext;
import io.althing.http.ApiServer;
import io.althing.http.Resource;
import io.althing.mlflow.MlflowResource;
import io.althing.resource.artifact.ArtifactResource;
import io.althing.resource.artifact.ArtifactServices;
import io.althing.resource.artifact.BlobResource;
import io.althing.resource.artifact.FileResource;
import io.althing.resource.artifact.StorageResource;
import io.althing.resource.audit.ArchiveResource;
import io.althing.resource.audit.AuditResource;
import io.althing.resource.audit.AuditServices;
import io.althing.resource.audit.HistoryResource;
import io.althing.resource.audit.ReceiptResource;
import io.althing.resource.audit.TileResource;
import io.althing.resource.audit.WitnessResource;
import io.althing.resource.catalog.AliasResource;
import io.althing.resource.catalog.CatalogSearches;
import io.althing.resource.catalog.FeatureSetResource;
import io.althing.resource.catalog.ModelResource;
import io.althing.resource.catalog.SegmentResource;
import io.althing.resource.catalog.TagResource;
import io.althing.resource.catalog.VersionResource;
import io.althing.resource.cluster.ClusterResource;
import io.althing.resource.cluster.HealthResource;
import io.althing.resource.cluster.MetricsResource;
import io.althing.resource.cluster.ReplicaResource;
import io.althing.resource.cluster.ReplicationGroup;
import io.althing.resource.cluster.StateResource;
import io.althing.resource.rollout.AlarmResource;
import io.althing.resource.rollout.FreezeResource;
import io.althing.resource.rollout.PolicyResource;
import io.althing.resource.rollout.RegionResource;
import io.althing.resource.rollout.RollbackVoteResource;
import io.althing.resource.rollout.RolloutResource;
import java.util.List;

/** Everything that can be asked of a node. */
public final class Resources {
    private Resources() {}

    /** The resources to start an {@link ApiServer} with. */
    public static List<Resource> of(ApiContext api, ArtifactServices files, ReplicationGroup group,
            CheckpointService checkpoints, AuditServices audit, AgentPages agents, MlflowResource mlflow) {
        ArtifactStore artifacts = files.store();
        var history = new History(api.store(), audit.search(), api.clock());
        return List.of(new TagResource(), new EventsResource(api), new ArtifactResource(api, artifacts),
                new BlobResource(), new FileResource(api, artifacts, files.copies()), new StorageResource(api, files),
                new TileResource(api, checkpoints), new WitnessResource(checkpoints),
                new ReceiptResource(api, checkpoints), new MetricsResource(api), new DocsResource(),
                new HealthResource(api),
                new ModelResource(api), new VersionResource(), new AliasResource(), new RegionResource(api),
                new TokenResource(api), new FreezeResource(api), new SegmentResource(), new FeatureSetResource(),
                new AlarmResource(), new PolicyResource(), new RolloutResource(), new RollbackVoteResource(),
                new HistoryResource(api, history), new CatalogSearches(history),
                new AuditResource(audit.search(), history), new AgentResource(agents, api.region(), api.activity()),
                new ConsoleResource(api, audit.search(), agents),
                new ArchiveResource(audit.archive()), new StateResource(api, checkpoints),
                new ClusterResource(api, group.membership(), history), new ReplicaResource(api, group.replica()),
                mlflow);
    }
}
