package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.json.CanonicalJson;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.RecordJson;
import io.althing.codec.StateCodec;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CauseTest {
    private static final String ULID = "01JAAAAAAAAAAAAAAAAAAAAA00";
    private static final Region EU = new Region("eu-west");
    private static final RecordJson JSON = new RecordJson();
    private static final StateCodec ROWS = new StateCodec();

    /** One cause of each kind, and one for each kind of wait. */
    static Stream<Cause> causes() {
        return Stream.concat(
                kinds(Cause.class).filter(kind -> kind != Cause.Waits.class).map(kind -> (Cause) sample(kind)),
                kinds(Wait.class).map(kind -> new Cause.Waits((Wait) sample(kind))));
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(CauseTest::kinds) : Stream.of(type);
    }

    private static Object sample(Type type) {
        if (type instanceof ParameterizedType generic) {
            Object item = sample(generic.getActualTypeArguments()[0]);
            return generic.getRawType() == List.class ? List.of(item, item) : Optional.of(item);
        }
        Class<?> raw = (Class<?>) type;
        if (raw == Instant.class || raw == FreezeId.class) {
            return raw == Instant.class ? Instant.EPOCH : new FreezeId(ULID);
        }
        Object simple = Map
                .<Class<?>, Object>of(String.class, "some-text", int.class, 7, long.class, 7_000L, Long.class, 7_000L,
                        boolean.class, true,
                        BigDecimal.class, new BigDecimal("0.01"), Cause.class, new Cause.Promoted(),
                        RolloutId.class,
                        new RolloutId(ULID), RollbackVoteId.class, new RollbackVoteId(ULID))
                .get(raw);
        if (simple != null || raw.isEnum()) {
            return simple == null ? raw.getEnumConstants()[0] : simple;
        }
        RecordComponent[] parts = raw.getRecordComponents();
        try {
            return raw.getDeclaredConstructor(Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(Stream.of(parts).map(part -> sample(part.getGenericType())).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static RegionRecord held(Cause cause) {
        return RegionRecord.active(EU, List.of("key"), 1).onHold(false, cause, 2);
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @MethodSource("causes")
    void a_cause_is_stored_as_data_and_told_with_its_sentence(Cause cause) {
        byte[] stored = ROWS.encode(Table.REGIONS, held(cause));
        byte[] told = JSON.write(RegionRecord.class, held(cause));

        assertThat(ROWS.decode(Table.REGIONS, stored)).isEqualTo(held(cause));
        assertThat(JSON.read(RegionRecord.class, told, RecordJson.Reading.EXACT)).isEqualTo(held(cause));
        assertThat(text(told)).contains("\"why\":\"" + Sentences.of(cause) + "\"");
        assertThat(text(stored).contains("\"why\":\"" + Sentences.of(cause) + "\""))
                .isEqualTo(cause instanceof Cause.Text);
        assertThat(Sentences.of(cause)).isNotBlank().doesNotContain("Optional", "null");
    }

    @ParameterizedTest
    @MethodSource("causes")
    void the_shortest_form_of_a_cause_has_its_kind(Cause cause) {
        assertThat(ShortCauses.of(cause, 32).main()).hasSameClassAs(cause.main());
    }

    @ParameterizedTest
    @MethodSource("causes")
    void a_paused_rollout_names_the_command_that_resumes_it(Cause cause) {
        assertThat(new Wait.NotRunning(new RolloutId(ULID), Rollout.State.PAUSED, cause).detail())
                .contains("althing rollout resume " + ULID);
    }

    /** Rows of a cause as JSON and its sentence, with a tab between them. No test of the rules repeats these words. */
    static Stream<Arguments> sentences() throws IOException {
        return Files.readAllLines(Path.of("src", "test", "resources", "sentences.tsv")).stream()
                .map(row -> row.split("\t", 2))
                .map(row -> Arguments.of(
                        JSON.read(Cause.class, row[0].getBytes(StandardCharsets.UTF_8), RecordJson.Reading.EXACT),
                        row[1]));
    }

    @ParameterizedTest
    @MethodSource("sentences")
    void a_cause_has_its_sentence(Cause cause, String sentence) {
        assertThat(Sentences.of(cause)).isEqualTo(sentence);
    }

    @Test
    void every_kind_has_a_row_with_its_sentence() throws IOException {
        List<Class<?>> known = sentences().<Class<?>>map(row -> kind((Cause) row.get()[0])).toList();

        assertThat(causes().filter(cause -> !known.contains(kind(cause)))
                .map(cause -> text(JSON.write(Cause.class, cause)) + "\t" + Sentences.of(cause) + "\n")
                .collect(Collectors.joining())).as("rows that sentences.tsv lacks").isEmpty();
    }

    private static Class<?> kind(Cause cause) {
        return cause instanceof Cause.Waits(Wait wait) ? wait.getClass() : cause.getClass();
    }

    @Test
    void a_wait_for_a_person_names_the_command_that_ends_it() {
        Map.of(Wait.Approval.class, "approve", Wait.Person.class, "promote", Wait.ClosedWindow.class, "promote")
                .forEach((kind, command) -> assertThat(((Wait) sample(kind)).detail())
                        .contains("althing rollout " + command + " " + ULID));
    }

    @Test
    void a_wait_for_a_report_names_the_region() {
        assertThat(Stream.of(Wait.OfReport.class, Wait.OfSilence.class, Wait.OfMonitoring.class, Wait.Evidence.class,
                Wait.Proof.class, Wait.Validation.class, Wait.AgentRolledBack.class).flatMap(CauseTest::kinds))
                .allSatisfy(kind -> assertThat(((Wait) sample(kind)).detail().replace("agent some-text of ", ""))
                        .startsWith("some-text "));
    }

    @Test
    void a_row_of_an_earlier_release_keeps_its_sentence_and_its_bytes() {
        String row = """
                {"absent":false,"paused":true,"publicKeys":["key"],"region":"eu-west","revision":2,"why":"fire (by olga)"}""";
        RegionRecord read = ROWS.decode(Table.REGIONS, row.getBytes(StandardCharsets.UTF_8));

        assertThat(read).isEqualTo(held(new Cause.Text("fire (by olga)")));
        assertThat(text(ROWS.encode(Table.REGIONS, read))).isEqualTo(row);
    }

    @Test
    void an_event_of_the_audit_log_gets_its_sentence_when_it_is_told() {
        String stored = """
                {"cause":{"by":"olga","reason":"fire","type":"by-person"},"region":"eu-west","type":"region-held"}""";

        assertThat(CanonicalJson
                .writeString(AuditEntryCodec.told(CanonicalJson.parse(stored.getBytes(StandardCharsets.UTF_8)))))
                .isEqualTo(stored.replaceFirst("}$", ",\"why\":\"fire (by olga)\"}"));
    }

    @Test
    void a_short_cause_still_says_that_the_analysis_failed_and_that_the_region_serves_nothing() {
        var nothing = new Cause.ServesNothing(new ModelName("digits"), EU);
        Cause whole = new Cause.LateHarm(EU, Cause.Lateness.ONLY_IN_JOURNAL, "😀".repeat(1000))
                .and(new Cause.OnlySlower(new VersionId("v2"))).and(nothing);

        assertThat(ShortCauses.of(whole, 32).parts())
                .containsExactly(new Cause.LateHarm(EU, Cause.Lateness.ONLY_IN_JOURNAL, "😀".repeat(8) + "..."),
                        nothing);
    }
}
