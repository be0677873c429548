package io.althing.registry.rules.policy;

import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Blob;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Half a policy file often reads like a whole one. So approvals are lowered by writing them down, not by leaving something out, unless the file
 * shows that it is whole by YAML's end marker.
 */
final class CutPolicyFile {
    private static final Pattern END_MARKER = Pattern.compile("(?m)^\\.\\.\\.\\s*\\z");
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^\\ufeff?---(?=\\s|\\z)");
    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^|\\s)#.*$");
    private static final Pattern PROFILE = field("profile");
    private static final Pattern COUNT = field("count");
    private static final Pattern TAGS = field("tags");
    private static final Pattern LIST_ITEM_LAST = Pattern.compile("(?m)^ *- [^:\\n]*+\\s*+\\z");
    private static final Pattern ROLE = field("role");

    private CutPolicyFile() {}

    /** Whether the new file lowers approvals by lacking what the one before had. */
    static boolean lowersApprovals(RegionPolicy before, Blob beforeFile, RegionPolicy now, Blob file) {
        String text = withoutComments(file);
        if (END_MARKER.matcher(text).find()) {
            return false;
        }
        Set<String> kept = documents(now).flatMap(CutPolicyFile::selected).collect(Collectors.toSet());
        boolean dropped = documents(before).filter(old -> !selected(old).allMatch(kept::contains))
                .anyMatch(old -> documents(now).anyMatch(one -> ModelPolicies.laxer(one.gates(), old.gates())));
        boolean lowered = documents(before).anyMatch(old -> documents(now).anyMatch(
                one -> one.selector().equals(old.selector()) && ModelPolicies.laxer(one.gates(), old.gates())));
        String old = withoutComments(beforeFile);
        boolean shorter = now.forModels().size() < before.forModels().size() || LIST_ITEM_LAST.matcher(text).find()
                || lost(old, text, TAGS);
        // a profile does not matter beside a count
        return (dropped && shorter) || (lowered && (lost(old, text, ROLE)
                || (!COUNT.matcher(lastDocument(text)).find()
                        && (lost(old, text, COUNT) || lost(old, text, PROFILE)))));
    }

    /** Whether the last document, which alone can be cut, had the field before. */
    private static boolean lost(String before, String now, Pattern field) {
        List<String> old = split(before);
        return field.matcher(old.get(Math.min(old.size(), split(now).size()) - 1)).find()
                && !field.matcher(lastDocument(now)).find();
    }

    private static String lastDocument(String text) {
        return split(text).getLast();
    }

    private static List<String> split(String text) {
        return List.of(SEPARATOR.split(text.stripTrailing().replaceFirst("---\\z", ""), -1));
    }

    private static Pattern field(String name) {
        return Pattern.compile("\\b" + name + "[\"']?\\s*:");
    }

    /** Only ASCII is looked for, which UTF-16 pads with zeros. */
    private static String withoutComments(Blob file) {
        return COMMENT.matcher(new String(file.bytes(), StandardCharsets.UTF_8).replace("\0", "")).replaceAll("");
    }

    private static Stream<RegionPolicy> documents(RegionPolicy file) {
        return Stream.concat(Stream.of(file), file.forModels().stream());
    }

    private static Stream<String> selected(RegionPolicy policy) {
        return Stream.concat(policy.selector().models().stream().map(model -> "model " + model),
                policy.selector().tags().stream().map(tag -> "tag " + tag));
    }
}
