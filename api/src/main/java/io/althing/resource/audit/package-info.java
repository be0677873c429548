/** The operations on the audit log: entries, proofs, receipts, archives and witnesses. */
@NullMarked
package io.althing.resource.audit;

import org.jspecify.annotations.NullMarked;
