package io.althing.resource.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.codec.RecordJson;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.resource.TestRegion;
import io.althing.store.StateImage;
import io.althing.store.kv.MemoryKeyValue;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateResourceTest {
    @Test
    void only_an_admin_gets_the_state_and_its_checkpoint_covers_the_last_write(@TempDir Path data) throws IOException {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(region.anyone().get(StateResource.PATH).status()).isEqualTo(401);
            assertThat(region.as(Town.OPERATOR).get(StateResource.PATH).status()).isEqualTo(403);
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            byte[] answer = region.as(Town.ADMIN).get(StateResource.PATH).bytes();
            var in = new DataInputStream(new GZIPInputStream(new ByteArrayInputStream(answer)));
            var values = new MemoryKeyValue();
            StateImage.read(in, values, new MemoryKeyValue(), Codecs.create());
            var seal = new RecordJson().read(StateResource.StateSeal.class, StateImage.readPart(in),
                    RecordJson.Reading.EXACT);
            assertThat(seal.checkpoint()).contains("\n2\n" + StateImage.head(values).root().base64());
        }
    }
}
