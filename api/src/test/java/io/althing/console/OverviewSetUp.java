package io.althing.console;

import io.althing.answer.Need;
import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.PastRollouts;
import io.althing.registry.Town;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/** The overview of a town, as an operator in ap-south sees it. */
public abstract class OverviewSetUp {
    public Town town = Town.serving();
    final PastRollouts past = new PastRollouts();
    public final PageLayout layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true,
            List.of());

    public Overview overview() {
        return Overview.of(town.state(), Optional.empty(), layout, past);
    }

    public List<String> needs() {
        return overview().needs().stream().map(Need::words).toList();
    }

    void cannotServeV1(Region region) {
        town.cannotServe(region, Town.V1, "the file is damaged");
    }
}
