package io.althing.reference;

import java.util.List;

/** What one source describes. {@code columns} is the head of a table of its entries, and empty if they are sections. */
record Source(String columns, List<Entry> entries) {}
