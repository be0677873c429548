package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;
import io.althing.registry.values.ModelName;
import io.althing.search.AuditSearch;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinedSearchTest {
    /** Of 60 entries, every third is about the model "a" and every fifth about "b". A page looks at no more than seven. */
    private static AuditSearch.Page find(AuditSearch.Query query) {
        int step = query.order() == AuditSearch.Order.NEWEST_FIRST ? -1 : 1;
        long start = step < 0 ? Math.min(59, query.start().orElse(59L)) : query.start().orElse(0L);
        int every = "a".equals(query.filter().fields().get(EntryField.MODEL)) ? 3 : 5;
        List<EntryRecord> found = new ArrayList<>();
        long index = start;
        for (; index >= 0 && index < 60 && Math.abs(index - start) < 7 && found.size() < query.limit(); index += step) {
            if (index % every == 0) {
                found.add(EntryRecord.of(index, "{}".getBytes(StandardCharsets.UTF_8)));
            }
        }
        return new AuditSearch.Page(found, Optional.of(index).filter(next -> next >= 0 && next < 60));
    }

    @ParameterizedTest
    @CsvSource({"1, NEWEST_FIRST", "2, NEWEST_FIRST", "50, NEWEST_FIRST", "1, OLDEST_FIRST", "50, OLDEST_FIRST"})
    void pages_have_each_entry_of_the_present_and_the_former_name_once_and_in_order(int limit,
            AuditSearch.Order order) {
        AuditSearch joined = JoinedSearch.following(JoinedSearchTest::find,
                List.of(new Names.Former(new ModelName("b"), Optional.empty(), 10, 40, Instant.EPOCH, Instant.MAX)));
        List<Long> all = new ArrayList<>();
        Optional<Long> start = Optional.empty();
        do {
            AuditSearch.Page page = joined.find(new AuditSearch.Query(EntryFilter.ALL.with(EntryField.MODEL, "a"),
                    order, start, limit));
            assertThat(page.entries()).hasSizeLessThanOrEqualTo(limit);
            page.entries().forEach(entry -> all.add(entry.index()));
            start = page.next();
        } while (start.isPresent());

        assertThat(order == AuditSearch.Order.NEWEST_FIRST ? all.reversed() : all)
                .isEqualTo(LongStream.range(0, 60).filter(i -> i % 3 == 0 || (i % 5 == 0 && i >= 10 && i <= 40))
                        .boxed().toList());
    }
}
