package io.althing.registry;

import io.althing.registry.access.AccessToken;
import io.althing.registry.access.Delivery;
import io.althing.registry.access.RevokedToken;
import io.althing.registry.access.Subscription;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.catalog.Tag;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Genesis;
import io.althing.registry.region.Heartbeat;
import io.althing.registry.region.JournalMark;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.values.Blob;
import java.util.List;

/**
 * One kind of thing the registry keeps, under text keys ordered by code unit. Segments of a key are joined by {@code /}.
 *
 * @param name short and stable: it is part of the stored key
 * @param type what is kept
 * @param audited whether replaying the audit log gives the table back
 */
public record Table<T>(String name, Class<T> type, boolean audited) {
    public static final Table<Genesis> GENESIS = audited("genesis", Genesis.class);
    public static final Table<Genesis.Member> MEMBERS = audited("member", Genesis.Member.class);
    public static final Table<FeatureLevel.Agreed> FEATURE_LEVEL = audited("feature-level", FeatureLevel.Agreed.class);
    public static final Table<RegionRecord> REGIONS = audited("region", RegionRecord.class);
    public static final Table<AccessToken> TOKENS = audited("token", AccessToken.class);
    public static final Table<RevokedToken> REVOKED_TOKENS = audited("revoked-token", RevokedToken.class);
    public static final Table<Model> MODELS = audited("model", Model.class);
    public static final Table<Tag> TAGS = audited("tag", Tag.class);
    public static final Table<ModelVersion> VERSIONS = audited("version", ModelVersion.class);
    public static final Table<Alias> ALIASES = audited("alias", Alias.class);
    public static final Table<RegionPolicyFile> REGION_POLICIES = audited("policy", RegionPolicyFile.class);
    public static final Table<GlobalPolicyFile> GLOBAL_POLICIES = audited("global-policy", GlobalPolicyFile.class);
    public static final Table<RegionPolicy> PINNED_POLICIES = audited("pinned-policy", RegionPolicy.class);
    public static final Table<GlobalPolicy> PINNED_GLOBALS = audited("pinned-global", GlobalPolicy.class);
    public static final Table<PolicySet> POLICY_SETS = audited("policySet", PolicySet.class);
    public static final Table<PolicyState> POLICY_STATE = audited("policy-state", PolicyState.class);
    public static final Table<Rollout> ROLLOUTS = audited("rollout", Rollout.class);
    public static final Table<ActiveRollout> ACTIVE_ROLLOUTS = audited("active-rollout", ActiveRollout.class);
    public static final Table<ActiveRollout> LATEST_ROLLOUTS = audited("latest-rollout", ActiveRollout.class);
    public static final Table<RegionRollout> REGION_ROLLOUTS = audited("region-rollout", RegionRollout.class);
    public static final Table<ServingTarget> TARGETS = audited("target", ServingTarget.class);
    public static final Table<Served> SERVED = audited("served", Served.class);
    public static final Table<RollbackVote> ROLLBACK_VOTES = audited("rollbackVote", RollbackVote.class);
    public static final Table<OpenRollbackVoteRef> OPEN_ROLLBACK_VOTES = audited("open-rollback-vote",
            OpenRollbackVoteRef.class);
    /** In the order in which they are due. */
    public static final Table<Deadline> DEADLINES = audited("deadline", Deadline.class);
    /** The deadlines by what is to be settled. */
    public static final Table<Deadline> DEADLINE_OF = audited("deadline-of", Deadline.class);
    public static final Table<Vote> VOTES = audited("vote", Vote.class);
    public static final Table<JournalMark> JOURNAL_MARKS = audited("journal-mark", JournalMark.class);
    /** How far the rollbacks of each journal are reported. */
    public static final Table<JournalMark> REPORTED_JOURNALS = audited("reported-journal", JournalMark.class);
    public static final Table<Leftover> LEFTOVERS = audited("leftover", Leftover.class);
    public static final Table<LastRollback> LAST_ROLLBACKS = audited("last-rollback", LastRollback.class);
    public static final Table<Alarm> ALARMS = audited("alarm", Alarm.class);
    /** By model and region: the alarm, open or accepted, with which a version last lost its users. */
    public static final Table<Alarm> LEFT_DEGRADED = audited("left-degraded", Alarm.class);
    public static final Table<Excuse> EXCUSES = audited("excuse", Excuse.class);
    public static final Table<Freeze> FREEZES = audited("freeze", Freeze.class);
    public static final Table<Question> QUESTIONS = audited("question", Question.class);
    public static final Table<ModelDetails> MODEL_DETAILS = audited("model-details", ModelDetails.class);
    /** Under {@link ModelDetails#called}. */
    public static final Table<ModelDetails.Ref> MODELS_BY_TITLE = audited("model-by-title", ModelDetails.Ref.class);
    public static final Table<VersionDetails> VERSION_DETAILS = audited("version-details", VersionDetails.class);
    public static final Table<VersionRef> VERSIONS_BY_STAGE = audited("version-by-stage", VersionRef.class);
    public static final Table<VersionRef> VERSIONS_BY_RUN = audited("version-by-run", VersionRef.class);
    /** The last version of each model and {@link Origin#request}. */
    public static final Table<VersionRef> VERSIONS_BY_REQUEST = audited("version-by-request", VersionRef.class);
    /** Names and numbers that deleted or renamed versions had, if their model had a rollout by then. */
    public static final Table<VersionRef> FORMER_VERSIONS = audited("former-version", VersionRef.class);
    /** Under {@link Dependents#keys}. */
    public static final Table<VersionRef> DEPENDENTS = audited("dependent", VersionRef.class);
    public static final Table<Moves> MOVES = audited("moves", Moves.class);
    public static final Table<ServedFeatures> FEATURE_SETS = audited("feature-set", ServedFeatures.class);
    public static final Table<Segment> SEGMENTS = audited("segment", Segment.class);
    public static final Table<StoredFile> FILES = audited("file", StoredFile.class);
    public static final Table<StoredFile.LoggedModel> LOGGED_MODELS = audited("logged-model",
            StoredFile.LoggedModel.class);
    public static final Table<Heartbeat> HEARTBEATS = housekeeping("heartbeat", Heartbeat.class);
    public static final Table<RegionAgents> AGENTS = housekeeping("agents", RegionAgents.class);
    public static final Table<Blob> BLOBS = audited("blob", Blob.class);
    public static final Table<Delivery> DELIVERIES = housekeeping("delivery", Delivery.class);
    public static final Table<Subscription.Stored> SUBSCRIPTIONS = housekeeping("subscription",
            Subscription.Stored.class);
    public static final Table<Index.Entry> INDEX = housekeeping("index", Index.Entry.class);
    public static final Table<Index.Progress> INDEX_PROGRESS = housekeeping("index-progress", Index.Progress.class);
    public static final Table<Clock> CLOCK = housekeeping("clock", Clock.class);
    public static final Table<RequestMemory> REQUESTS = housekeeping("request", RequestMemory.class);
    public static final Table<RequestMemory.Slot> REQUEST_QUEUE = housekeeping("request-queue",
            RequestMemory.Slot.class);
    public static final Table<RequestMemory.Bounds> REQUEST_BOUNDS = housekeeping("request-bounds",
            RequestMemory.Bounds.class);

    /** The key of the one row of a table that has only one. */
    public static final String ONLY = "0";

    /** Every table, in the order of their names in the store. */
    public static List<Table<?>> all() {
        return List.of(ACTIVE_ROLLOUTS, AGENTS, ALARMS, ALIASES, ROLLBACK_VOTES, BLOBS, CLOCK, DELIVERIES, DEADLINES,
                DEADLINE_OF, DEPENDENTS,
                POLICY_SETS,
                EXCUSES, FEATURE_LEVEL, FEATURE_SETS, FILES, FORMER_VERSIONS, FREEZES,
                GENESIS,
                GLOBAL_POLICIES, HEARTBEATS, INDEX, INDEX_PROGRESS,
                JOURNAL_MARKS, LAST_ROLLBACKS, LATEST_ROLLOUTS, LEFT_DEGRADED, LEFTOVERS, LOGGED_MODELS, MEMBERS,
                MODELS,
                MODELS_BY_TITLE, MODEL_DETAILS, MOVES, OPEN_ROLLBACK_VOTES,
                PINNED_GLOBALS, PINNED_POLICIES,
                POLICY_STATE, QUESTIONS, REGIONS, REGION_POLICIES,
                REGION_ROLLOUTS, REPORTED_JOURNALS, REQUESTS, REQUEST_BOUNDS, REQUEST_QUEUE, REVOKED_TOKENS, ROLLOUTS,
                SEGMENTS, SERVED,
                SUBSCRIPTIONS, TAGS,
                TARGETS, TOKENS,
                VERSIONS, VERSIONS_BY_REQUEST, VERSIONS_BY_RUN, VERSIONS_BY_STAGE, VERSION_DETAILS,
                VOTES);
    }

    /** So many of its largest rows take a few megabytes; nobody reads more at once. */
    public int atOnce() {
        if (equals(BLOBS)) {
            return 4;
        }
        return equals(VERSION_DETAILS) ? 16 : equals(VERSIONS) ? 64 : 256;
    }

    /** No two tables share a name. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Table<?> table && name.equals(table.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    private static <T> Table<T> audited(String name, Class<T> type) {
        return new Table<>(name, type, true);
    }

    private static <T> Table<T> housekeeping(String name, Class<T> type) {
        return new Table<>(name, type, false);
    }

    /** Joins the segments of a key. A {@code /} within a segment is written {@code %2F}, so that other segments give another key. */
    public static String key(Object... segments) {
        StringBuilder key = new StringBuilder();
        for (int i = 0; i < segments.length; i++) {
            String segment = segments[i].toString();
            boolean plain = segment.indexOf('/') < 0 && segment.indexOf('%') < 0;
            key.append(i == 0 ? "" : "/")
                    .append(plain ? segment : segment.replace("%", "%25").replace("/", "%2F"));
        }
        return key.toString();
    }

    /** A number as a key segment that sorts as numbers do. */
    public static String ordinal(long number) {
        String digits = Long.toString(number);
        return "0".repeat(19 - digits.length()) + digits;
    }
}
