package io.althing.node.trust;

import io.althing.checkpoint.TrustVersions;
import io.althing.files.AtRest;
import io.althing.files.Reread;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.Checks;
import io.althing.node.process.ConfigException;
import io.althing.registry.region.Genesis;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks every second whether there is a new version of the trust policy and brings it into force without a restart, once the files have
 * been the same for two looks and this node's keys are those the new version names. Until then what was active stays.
 */
public final class TrustWatch {
    private static final Logger LOG = LoggerFactory.getLogger(TrustWatch.class);

    private final Source source;
    private final Consumer<AuditKeys> use;
    private final Reread<TrustVersions, ConfigException> files;
    private TrustVersions active;
    /** Whether the active version names this node's log key. */
    private boolean believed;
    private final AtRest<TrustVersions> atRest = new AtRest<>();
    private String complaint;

    /**
     * Where the versions come from.
     *
     * @param started what the node started with
     */
    public record Source(NodeConfig config, Genesis genesis, AuditKeys started) {}

    TrustWatch(Source source, Consumer<AuditKeys> use) {
        this.source = source;
        this.use = use;
        this.active = source.started().trust();
        Optional<String> unbelieved = source.started().unbelieved(source.config());
        this.believed = unbelieved.isEmpty();
        this.complaint = unbelieved.orElse("");
        unbelieved.ifPresent(why -> LOG.warn("this node makes no new audit checkpoints until its key fits: {}", why));
        this.files = new Reread<>(List.of(AuditKeys.policies(source.config())), InstantSource.system(),
                () -> AuditKeys.files(source.config()).read(source.genesis().origin()));
    }

    public static void start(Source source, Consumer<AuditKeys> use, Checks checks) {
        checks.everySecond("the trust policy", new TrustWatch(source, use)::look);
    }

    void look() {
        try {
            TrustVersions now = files.get();
            if (atRest.look(now).isPresent() && (!believed || !now.equals(active))) {
                bring(now);
            }
        } catch (ConfigException | WrongKeyException e) {
            complain(String.valueOf(e.getMessage()));
        }
    }

    private void bring(TrustVersions now) throws ConfigException, WrongKeyException {
        if (!now.texts().headMap(active.newest() + 1).equals(active.texts())) {
            complain("a version of the trust policy that was active was changed or removed; versions never change:"
                    + " put back the files 1 to " + active.newest());
            return;
        }
        AuditKeys keys = AuditKeys.read(source.config(), source.genesis());
        Optional<String> unbelieved = keys.unbelieved(source.config());
        if (unbelieved.isPresent()) {
            complain(unbelieved.get());
        } else if (keys.trust().equals(now)) {
            use.accept(keys);
            active = now;
            believed = true;
            complaint = "";
        }
    }

    /** Says the same thing once. */
    private void complain(String now) {
        if (!now.equals(complaint)) {
            complaint = now;
            LOG.error("trust policy {} stays active until the files are corrected: {}", active.newest(), now);
        }
    }
}
