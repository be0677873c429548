package io.althing.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.action.RollbackButtons;
import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.RolloutPage;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.TownSegment;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A segment's pages, where its main model matters. */
class SegmentPagesTest {
    private static final ModelName PRO = new ModelName("digits.pro");
    private static final PageLayout FRAME = new PageLayout("Model", "", Town.AP, Town.OPERATOR, Optional.empty(), true,
            List.of());

    private final Town town = Town.serving(0);
    private final TownSegment pro = TownSegment.created(town, "pro");

    private RollbackButtons recall() {
        return RollbackButtons.of(town.state(), PRO, FRAME);
    }

    @Test
    void a_rollback_or_a_stop_warns_if_its_users_get_the_same_files_from_the_main_model() {
        pro.live(Town.V1);
        assertThat(List.of(recall().words(), recall().words(Town.V1), recall().stopWords()))
                .allSatisfy(words -> assertThat(words).contains("may then get digits v1, which has the same files"));
    }

    @Test
    void or_from_another_segment() {
        pro.live(Town.V2);
        assertThat(recall().words()).doesNotContain("same files");
        TownSegment.created(town, "vip").live(Town.V2);
        assertThat(recall().words()).contains("may then get digits.vip v2, which has the same files");
    }

    @Test
    void its_first_version_is_compared_with_the_main_models() {
        RegisterPage page = RegisterPage.of(town.state(), PRO, FRAME).orElseThrow();
        assertThat(page.servedName()).isEqualTo("digits v1");
        IoSchema main = page.served().orElseThrow().ioSchema();
        var wider = new IoSchema(main.inputs(),
                List.of(main.outputs().getFirst(), new IoSchema.Tensor("more", "FP32", List.of(-1L))));
        assertThat(SchemaCheck.of(town.state(), PRO, main).warning()).isEmpty();
        assertThat(SchemaCheck.of(town.state(), PRO, wider).warning()).contains("add it to the main model first");
        assertThat(page.servedSchema()).contains("inputs");
    }

    @Test
    void an_approval_that_would_be_refused_says_so_beforehand() {
        pro.live(Town.V1);
        town.agrees(Papers.regionPolicy(Town.AP));
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, PRO, Town.V2, List.of(Town.AP), ""));
        assertThat(approval(id)).doesNotContain("refused");

        town.does(Town.OPERATOR,
                new Command.RollbackModel(PRO, Optional.of(Town.V1), Optional.empty(), List.of(), "harm"));
        assertThat(approval(id)).contains("this would be refused", "nothing can be compared");
    }

    private String approval(RolloutId id) {
        RolloutPage page = RolloutPage.of(town.state(), id,
                new PageLayout("Rollout", "", Town.AP, Town.APPROVER, Optional.empty(), true, List.of())).orElseThrow();
        return page.effect(page.actions().getFirst());
    }
}
