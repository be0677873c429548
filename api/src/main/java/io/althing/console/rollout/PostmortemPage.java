package io.althing.console.rollout;

import io.althing.console.layout.PageLayout;
import io.althing.console.layout.StoryLine;
import io.althing.history.Postmortem;
import java.util.List;

/** What is known of a rollout, for those who want to learn from it. */
public record PostmortemPage(PageLayout layout, Postmortem known, String label, List<StoryLine> story) {
    public PostmortemPage {
        story = List.copyOf(story);
    }
}
