package io.althing.cli.cluster;

import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Members;
import io.althing.client.Answers;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.EditedText;
import io.althing.local.GlobalPolicyProposal;
import io.althing.policy.PolicyFile;
import io.althing.policy.YamlText;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Changes the waves in the text of the global policy that was proposed last. The text around them stays as it is. */
record Waves(ClusterOptions cluster, Members members) {
    private static final String PATH = "/v1/policies/global";

    /** @throws UserError unless the wave exists or is the next one */
    void require(int wave) {
        int waves = proposed().flatMap(policy -> find(text(policy))).map(node -> node.getValue().size())
                .orElse(0);
        if (waves == 0 || wave < 1 || wave > waves + 1) {
            throw UserError.usage(waves == 0
                    ? "the global policy lists no waves; leave --wave out"
                    : "--wave must be 1 to " + (waves + 1));
        }
    }

    /** The region's wave, from 1. */
    Optional<Integer> of(Region region) {
        List<List<String>> waves = proposed().flatMap(policy -> find(text(policy))).map(Waves::read)
                .orElse(List.of());
        return waves.stream().filter(wave -> wave.contains(region.value())).findFirst()
                .map(wave -> waves.indexOf(wave) + 1);
    }

    /** @throws UserError if the global policy needs the region for more than its waves, as for a veto or a quorum */
    void requireDispensable(Region region) {
        proposed().map(this::text)
                .ifPresent(text -> requireDispensable(withOthers(text, region, change -> {}), region));
    }

    static void requireDispensable(String text, Region region) {
        String rest = without(text, region);
        if (!rest.equals(text) && PolicyFile.read("global",
                rest.getBytes(StandardCharsets.UTF_8)) instanceof PolicyFile.Result.Faulty faulty) {
            throw new UserError(ExitCode.REFUSED, "without " + region + " the global policy would be at fault:\n"
                    + faulty.text().indent(2)
                    + "Correct that in the text that `althing policy show global` prints, propose"
                    + " it with `althing policy propose FILE`, and repeat this command");
        }
    }

    /** Proposes the edited text. It replaces {@code global.yaml} only if that file has no changes of its own, and is no link: a changed checkout would stop {@code git pull}. */
    void change(Region region, UnaryOperator<String> edit) throws IOException {
        Optional<GlobalPolicyFile> proposed = proposed();
        proposed.flatMap(GlobalPolicyFile::leftOut)
                .ifPresent(out -> cluster.progress("warning: the global policy that was proposed last is left out: "
                        + out.why()
                        + ". The new waves count only once `althing policy show` has it as active"));
        Optional<String> before = proposed.map(this::text);
        Optional<String> after = before.map(edit)
                .map(text -> before.equals(Optional.of(text)) ? text : withOthers(text, region, cluster::progress));
        Path own = cluster.home().resolve("global.yaml");
        if (before.isEmpty()) {
            changeUnproposed(own, edit);
        }
        if (after.equals(before)) {
            return;
        }
        boolean follows = !Files.isSymbolicLink(own)
                && (!Files.exists(own) || List.of(before, after).contains(Optional.of(EditedText.read(own))));
        Path file = follows ? own : own.resolveSibling("global.proposed.yaml");
        JsonNodes.writeAtomically(file, after.orElseThrow(), false);
        try {
            GlobalPolicyProposal.ensure(members.client(), file);
        } catch (UserError e) {
            if (follows && e.exitCode() == ExitCode.REFUSED) {
                JsonNodes.writeAtomically(own, before.orElseThrow(), false);
            }
            throw e;
        }
        cluster.progress("proposed " + file
                + " with the new waves; if you keep the global policy elsewhere, change it there too");
    }

    /** The registry takes only waves with exactly its regions, and a command for another region may have ended before it changed them. */
    private String withOthers(String text, Region own, Consumer<String> tell) {
        List<String> known = members.regions().stream().map(region -> region.region().value()).toList();
        return edited(text, waves -> {
            List<String> placed = waves.stream().flatMap(List::stream).toList();
            for (String other : Stream.concat(placed.stream(), known.stream())
                    .filter(name -> !name.equals(own.value())).toList()) {
                if (!known.contains(other)) {
                    waves.forEach(regions -> regions.remove(other));
                    tell.accept(other + " was removed, and leaves the waves too");
                } else if (!placed.contains(other)) {
                    waves.add(new ArrayList<>(List.of(other)));
                    tell.accept(other + " is in no wave, and gets a new last one");
                }
            }
        });
    }

    /** The registry would refuse the file with other regions than its own. The first proposal is left to a person. */
    private void changeUnproposed(Path own, UnaryOperator<String> edit) throws IOException {
        if (Files.isRegularFile(own, LinkOption.NOFOLLOW_LINKS)
                && PolicyFile.read(own) instanceof PolicyFile.Result.ForAll) {
            String before = EditedText.read(own);
            String after = edit.apply(before);
            if (!after.equals(before)) {
                JsonNodes.writeAtomically(own, after, false);
                cluster.progress(
                        "wrote the new waves; the cluster has no global policy yet: althing policy propose " + own);
            }
        }
    }

    private Optional<GlobalPolicyFile> proposed() {
        return Answers.find(members.client(), PATH, GlobalPolicyFile.class);
    }

    private String text(GlobalPolicyFile policy) {
        return EditedText.lenient(members.text(policy.file()));
    }

    /** @param wave from 1, or beyond the last for a new one; a region that is in a wave stays there */
    static String with(String text, Region region, int wave) {
        return edited(text, waves -> {
            if (waves.stream().noneMatch(regions -> regions.contains(region.value()))) {
                waves.add(new ArrayList<>());
                waves.get(Math.min(wave, waves.size()) - 1).add(region.value());
            }
        });
    }

    static String without(String text, Region region) {
        return edited(text, waves -> waves.forEach(regions -> regions.remove(region.value())));
    }

    private static String edited(String text, Consumer<List<List<String>>> edit) {
        return find(text).map(node -> {
            List<List<String>> waves = read(node);
            edit.accept(waves);
            waves.removeIf(List::isEmpty);
            if (waves.equals(read(node))) {
                return text;
            }
            var start = node.getStartMark().orElseThrow();
            String indent = " ".repeat(start.getColumn());
            String written = node.getFlowStyle() == FlowStyle.FLOW
                    ? waves.stream().map(YamlText::names).toList().toString()
                    : waves.isEmpty()
                            ? " []"
                            : waves.stream().map(wave -> "- " + YamlText.names(wave))
                                    .collect(Collectors.joining("\n" + indent));
            return text.substring(0, text.offsetByCodePoints(0, start.getIndex())) + written
                    + text.substring(text.offsetByCodePoints(0, end(node)));
        }).orElse(text);
    }

    /** A block's own end lies after the comments that follow it. */
    private static int end(Node node) {
        return node instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW
                ? end(list.getValue().getLast())
                : node.getEndMark().orElseThrow().getIndex();
    }

    private static List<List<String>> read(SequenceNode waves) {
        List<List<String>> all = new ArrayList<>();
        for (Node wave : waves.getValue()) {
            all.add(new ArrayList<>(
                    ((SequenceNode) wave).getValue().stream().map(name -> ((ScalarNode) name).getValue()).toList()));
        }
        return all;
    }

    private static Optional<SequenceNode> find(String text) {
        return StreamSupport.stream(YamlText.compose("the global policy", text).spliterator(), false)
                .flatMap(root -> field(root, "spec")).flatMap(spec -> field(spec, "waves"))
                .filter(SequenceNode.class::isInstance).map(SequenceNode.class::cast).findFirst();
    }

    private static Stream<Node> field(Node node, String name) {
        return node instanceof MappingNode fields
                ? fields.getValue().stream()
                        .filter(field -> field.getKeyNode() instanceof ScalarNode key && key.getValue().equals(name))
                        .map(NodeTuple::getValueNode)
                : Stream.empty();
    }
}
