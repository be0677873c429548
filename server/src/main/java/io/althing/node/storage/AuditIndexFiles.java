package io.althing.node.storage;

import io.althing.files.Trees;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where the audit index lies. It can always be built anew from the log, so damage to it is no reason not to start. */
public final class AuditIndexFiles {
    private static final Logger LOG = LoggerFactory.getLogger(AuditIndexFiles.class);

    private AuditIndexFiles() {}

    /** Opens the store, or an empty one in its place if it is damaged. */
    public static KeyValue open(Path directory) throws IOException {
        try {
            return RocksKeyValue.openSmall(directory);
        } catch (KeyValueFault.StateDamaged damage) {
            LOG.warn("the audit index is damaged ({}: {}); it is deleted and built again", damage.file(),
                    damage.what());
            Trees.delete(directory);
            return RocksKeyValue.openSmall(directory);
        }
    }
}
