package io.althing.chaos.audit;

import io.althing.store.ForwardingStore;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import java.util.function.LongSupplier;

/** A store whose status says that the audit log has another size. */
final class SizedStore extends ForwardingStore {
    private final LongSupplier auditSize;

    SizedStore(RegistryStore store, LongSupplier auditSize) {
        super(store);
        this.auditSize = auditSize;
    }

    @Override
    public StoreStatus status() {
        StoreStatus real = super.status();
        return new StoreStatus(real.node(), real.leader(), real.leads(), real.term(), real.lastIndex(),
                real.appliedIndex(), real.leaderSilence(), real.age(), auditSize.getAsLong(), real.chainDigest(),
                real.members(),
                real.levels(), real.fenced());
    }
}
