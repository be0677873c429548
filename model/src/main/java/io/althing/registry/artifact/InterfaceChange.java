package io.althing.registry.artifact;

import io.althing.registry.artifact.IoSchema.Tensor;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What differs for callers when a version follows another. Added outputs and added optional inputs are compatible. */
public record InterfaceChange(IoSchema from, IoSchema to) {
    private static final int MOST_NAMED = 10;

    /** One clause for each reason why the two versions cannot share callers; empty if they can. */
    public List<Reason> breaks() {
        return Stream.of(from.inputs().stream().flatMap(old -> changed("input", old, to.inputs()).stream()),
                added().inputs().stream().filter(input -> !input.isOptional())
                        .map(input -> CatalogRefusal.INPUT_NEW_AND_REQUIRED.of(input.name())),
                from.outputs().stream().flatMap(old -> changed("output", old, to.outputs()).stream()),
                displacement().stream()).flatMap(clauses -> clauses).toList();
    }

    /** The first of the {@link #breaks}, and how many more there are. */
    public List<Reason> firstBreaks() {
        List<Reason> all = breaks();
        return all.size() <= MOST_NAMED
                ? all
                : Stream.concat(all.stream().limit(MOST_NAMED),
                        Stream.of(CatalogRefusal.MORE_BREAKS.of(all.size() - MOST_NAMED))).toList();
    }

    /** The same as one text. */
    public Optional<String> summary() {
        return firstBreaks().stream().map(Reason::sentence).reduce((one, next) -> one + "; " + next);
    }

    /** The tensors that only the later version has. */
    public IoSchema added() {
        return new IoSchema(to.inputs().stream().filter(input -> namesake(input, from.inputs()).isEmpty()).toList(),
                to.outputs().stream().filter(this::isNew).toList());
    }

    /** How an added output takes the place of another: in an answer, or as the prediction that labels are compared with. */
    public Optional<Reason> displacement() {
        List<Tensor> kept = to.outputs().stream().filter(output -> !isNew(output)).toList();
        for (int i = 0; i < kept.size(); i++) {
            if (isNew(to.outputs().get(i))) {
                return Optional
                        .of(CatalogRefusal.OUTPUT_COMES_BEFORE.of(to.outputs().get(i).name(), kept.get(i).name()));
            }
        }
        return IntStream.range(0, kept.isEmpty() ? 0 : to.outputs().size()).filter(this::isClass)
                .mapToObj(to.outputs()::get).findFirst().filter(this::isNew)
                .map(output -> CatalogRefusal.OUTPUT_TAKES_PREDICTION.of(output.name(), kept.getFirst().name()));
    }

    private boolean isClass(int place) {
        Tensor output = to.outputs().get(place);
        return IoSchema.isClass(place, output.name(), output.datatype(), output.shape());
    }

    private boolean isNew(Tensor output) {
        return namesake(output, from.outputs()).isEmpty();
    }

    private static Optional<Reason> changed(String side, Tensor old, List<Tensor> tensors) {
        if (tensors.contains(old)) {
            return Optional.empty();
        }
        return namesake(old, tensors).map(now -> difference(side, old, now))
                .orElse(Optional.of(CatalogRefusal.TENSOR_GONE.of(side, old.name())));
    }

    private static Optional<Reason> difference(String side, Tensor old, Tensor now) {
        if (!old.datatype().equals(now.datatype()) || !old.shape().equals(now.shape())) {
            return Optional.of(CatalogRefusal.TENSOR_CHANGES.of(side, old.name(), "" + old.datatype() + old.shape(),
                    "" + now.datatype() + now.shape()));
        }
        if (old.isOptional() == now.isOptional()) {
            return Optional.empty();
        }
        return Optional.of(
                (old.isOptional() ? CatalogRefusal.TENSOR_NO_LONGER_OPTIONAL : CatalogRefusal.TENSOR_BECOMES_OPTIONAL)
                        .of(side, old.name()));
    }

    private static Optional<Tensor> namesake(Tensor tensor, List<Tensor> tensors) {
        return tensors.stream().filter(other -> other.name().equals(tensor.name())).findFirst();
    }
}
