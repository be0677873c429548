package io.althing.cli;

import io.althing.registry.Dependency;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/**
 * Names as people type them become the registry's own, so that one that cannot be one is refused with its rule before anything is asked.
 * Their texts hold nothing that an address must encode.
 */
final class Names {
    private Names() {}

    /** Teaches the command and its subcommands, as far as they are there already. */
    static void teach(CommandLine line) {
        name(line, ModelName.class, ModelName::new);
        name(line, VersionId.class, VersionId::new);
        name(line, Dependency.class, Dependency::new);
        name(line, AliasName.class, AliasName::new);
        name(line, Region.class, text -> new Region(text.strip()));
        name(line, RolloutId.class, RolloutId::new);
        name(line, FreezeId.class, FreezeId::new);
        name(line, RollbackVoteId.class, RollbackVoteId::new);
        name(line, NodeId.class, NodeId::new);
    }

    private static <T> void name(CommandLine line, Class<T> type, Function<String, T> parser) {
        line.registerConverter(type, text -> {
            try {
                return parser.apply(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        });
    }
}
