package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.codec.Codecs;
import io.althing.codec.UnknownCommand;
import io.althing.codec.UnknownCommands;
import io.althing.registry.BuildTooOld;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BuildTooOldTest {
    private static final Codecs CODECS = Codecs.create();
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Proposal FORM = proposal("form",
            new Command.FormCluster(Town.genesis(), Optional.empty()));

    private final KeyValue values = new MemoryKeyValue();

    private static Proposal proposal(String id, Command command) {
        return new Proposal(id, Town.node(Town.AP), new NodeId("node-a"), Optional.empty(), command);
    }

    private static Registry ofLevel(int level) {
        return new Registry(new Ed25519Check(), level);
    }

    private static LogRecord record(long index, byte[] payload) {
        return new LogRecord(index, NOW, payload);
    }

    private Applier formed(int level) {
        var applier = new Applier(values, ofLevel(level), CODECS);
        applier.apply(List.of(record(1, CODECS.proposals().encode(FORM))));
        return applier;
    }

    @Test
    void of_a_batch_with_an_unknown_command_nothing_is_applied() {
        Applier applier = formed(1);
        var digest = applier.chainDigest();
        Proposal known = proposal("again", new Command.FormCluster(Town.genesis()));
        assertThatThrownBy(() -> applier.apply(List.of(record(2, CODECS.proposals().encode(known)),
                record(3, UnknownCommands.insteadOf(FORM))))).isInstanceOf(UnknownCommand.class)
                .hasMessageContaining("4000").hasMessageContaining(BuildTooOld.REMEDY);
        assertThat(applier.appliedIndex()).isEqualTo(1);
        assertThat(new Applier(values, ofLevel(1), CODECS).chainDigest()).isEqualTo(digest);
    }

    @Test
    void a_state_of_a_later_level_is_not_opened_and_one_of_an_earlier_level_takes_no_entry() {
        assertThat(formed(2).levels()).isEqualTo(new Levels(2, 2));

        var next = new Applier(values, ofLevel(3), CODECS);
        assertThat(next.levels()).isEqualTo(new Levels(2, 3));
        assertThatThrownBy(() -> next.apply(List.of(record(2, CODECS.proposals().encode(FORM)))))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> new Applier(values, ofLevel(1), CODECS)).isInstanceOf(BuildTooOld.class)
                .hasMessageContaining("this build knows levels up to 1");
    }
}
