package io.althing.console;

import io.althing.registry.Region;
import io.althing.registry.Town;
import java.util.List;
import java.util.Optional;

/** The overview of a town, as an operator in ap-south sees it. */
abstract class OverviewSetUp {
    Town town = Town.serving();
    final PastRollouts past = new PastRollouts();
    final PageLayout layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true,
            List.of());

    Overview overview() {
        return Overview.of(town.state(), Optional.empty(), layout, past);
    }

    List<String> needs() {
        return overview().needs().stream().map(Overview.Need::words).toList();
    }

    void cannotServeV1(Region region) {
        town.cannotServe(region, Town.V1, "the file is damaged");
    }
}
