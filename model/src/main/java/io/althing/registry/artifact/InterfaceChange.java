package io.althing.registry.artifact;

import io.althing.registry.artifact.IoSchema.Tensor;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What differs for callers when a version follows another. Added outputs and added optional inputs are compatible. */
public record InterfaceChange(IoSchema from, IoSchema to) {
    private static final int MOST_NAMED = 10;

    /** One clause for each reason why the two versions cannot share callers; empty if they can. */
    public List<String> breaks() {
        return Stream.of(from.inputs().stream().flatMap(old -> changed("input", old, to.inputs()).stream()),
                added().inputs().stream().filter(input -> !input.isOptional())
                        .map(input -> "input '" + input.name() + "' is new and required (register it as optional)"),
                from.outputs().stream().flatMap(old -> changed("output", old, to.outputs()).stream()),
                displacement().stream()).flatMap(clauses -> clauses).toList();
    }

    /** The first of the {@link #breaks}, as one text. */
    public Optional<String> summary() {
        List<String> all = breaks();
        return all.stream().limit(MOST_NAMED).reduce((one, next) -> one + "; " + next)
                .map(text -> all.size() > MOST_NAMED ? text + "; and " + (all.size() - MOST_NAMED) + " more" : text);
    }

    /** The tensors that only the later version has. */
    public IoSchema added() {
        return new IoSchema(to.inputs().stream().filter(input -> namesake(input, from.inputs()).isEmpty()).toList(),
                to.outputs().stream().filter(this::isNew).toList());
    }

    /** How an added output takes the place of another: in an answer, or as the prediction that labels are compared with. */
    public Optional<String> displacement() {
        List<Tensor> kept = to.outputs().stream().filter(output -> !isNew(output)).toList();
        for (int i = 0; i < kept.size(); i++) {
            if (isNew(to.outputs().get(i))) {
                return Optional.of("output '" + to.outputs().get(i).name() + "' is new and comes before '"
                        + kept.get(i).name() + "' (export it last)");
            }
        }
        return IntStream.range(0, kept.isEmpty() ? 0 : to.outputs().size()).filter(this::isClass)
                .mapToObj(to.outputs()::get).findFirst().filter(this::isNew)
                .map(output -> "output '" + output.name() + "' is new and would be the prediction instead of '"
                        + kept.getFirst().name() + "' (give it a name without 'label' or 'class')");
    }

    private boolean isClass(int place) {
        Tensor output = to.outputs().get(place);
        return IoSchema.isClass(place, output.name(), output.datatype(), output.shape());
    }

    private boolean isNew(Tensor output) {
        return namesake(output, from.outputs()).isEmpty();
    }

    private static Optional<String> changed(String side, Tensor old, List<Tensor> tensors) {
        if (tensors.contains(old)) {
            return Optional.empty();
        }
        return namesake(old, tensors).map(now -> difference(old, now)).orElse(Optional.of("is gone"))
                .map(how -> side + " '" + old.name() + "' " + how);
    }

    private static Optional<String> difference(Tensor old, Tensor now) {
        if (!old.datatype().equals(now.datatype()) || !old.shape().equals(now.shape())) {
            return Optional.of("changes from " + old.datatype() + old.shape() + " to " + now.datatype() + now.shape());
        }
        if (old.isOptional() == now.isOptional()) {
            return Optional.empty();
        }
        return Optional.of(old.isOptional()
                ? "is no longer optional"
                : "becomes optional, and the stable version cannot answer without it (keep it required)");
    }

    private static Optional<Tensor> namesake(Tensor tensor, List<Tensor> tensors) {
        return tensors.stream().filter(other -> other.name().equals(tensor.name())).findFirst();
    }
}
