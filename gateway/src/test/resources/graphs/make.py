"""Writes the models of SmallGraphsTest, OnnxWordsTest and SharedProcessesTest beside this file. Needs `pip install onnx`."""
from pathlib import Path

import numpy as np
import onnx
from onnx import TensorProto as T, helper, numpy_helper
from onnx.helper import make_node as node, make_tensor_value_info as tensor

ML = "ai.onnx.ml"


def write(name, nodes, inputs, *outputs, **weights):
    graph = helper.make_graph(nodes, name, inputs, outputs, [numpy_helper.from_array(v, k) for k, v in weights.items()])
    opsets = [helper.make_opsetid("", 17)] + [helper.make_opsetid(domain, 1) for domain in sorted({each.domain for each in nodes} - {""})]
    model = helper.make_model(graph, opset_imports=opsets, ir_version=8)
    onnx.save(model, Path(__file__).with_name(name + ".onnx"))


column = tensor("x", T.FLOAT, ["n", 1])
write("squeeze", [node("Squeeze", ["x"], ["y"])], [column], tensor("y", T.FLOAT, ["n"]))
write("traced", [node("Relu", ["x"], ["y"])], [tensor("x", T.FLOAT, ["n", "length"])], tensor("y", T.FLOAT, [1, 32]))
write("ragged", [node("NonZero", ["x"], ["places"]), node("Gather", ["places", "second"], ["y"])],
      [tensor("x", T.FLOAT, [1, 3])], tensor("y", T.INT64, [1, "found"]), second=np.array([1]))
write("embedding", [node("Gather", ["table", "x"], ["y"])], [tensor("x", T.INT64, ["n"])],
      tensor("y", T.FLOAT, ["n", 2]), table=np.ones((10, 2), "f"))
write("indexed", [node("GatherND", ["table", "x"], ["y"])], [tensor("x", T.INT64, ["n", 1])],
      tensor("y", T.FLOAT, ["n", 2]), table=np.ones((10, 2), "f"))
write("columns", [node("Concat", ["x", "z"], ["y"], axis=1)], [column, tensor("z", T.FLOAT, ["n", 1])],
      tensor("y", T.FLOAT, ["n", 2]))
write("logarithm", [node("Log", ["x"], ["y"])], [column], tensor("y", T.FLOAT, ["n", 1]))
write("echo", [node("Identity", ["x"], ["y"])], [tensor("x", T.STRING, ["n"])], tensor("y", T.STRING, ["n"]))
write("single", [node("Squeeze", ["x"], ["y"])], [tensor("x", T.FLOAT, [1, 1])], tensor("y", T.FLOAT, []))
write("shares", [node("Softmax", ["x"], ["y"], axis=0)], [column], tensor("y", T.FLOAT, ["n", 1]))
write("list-of-ids", [node("Gather", ["table", "x"], ["scores"]), node("Softmax", ["scores"], ["y"], axis=0)],
      [tensor("x", T.INT64, [1000])], tensor("y", T.FLOAT, [1000]), table=np.array([0.01, 0], "f"))
write("long-list", [node("Mul", ["x", "weight"], ["scores"]), node("Softmax", ["scores"], ["y"], axis=0)],
      [tensor("x", T.FLOAT, [1000, 1])], tensor("y", T.FLOAT, [1000, 1]), weight=np.array([0.1], "f"))
write("nonzero", [node("NonZero", ["x"], ["places"]), node("Gather", ["places", "second"], ["y"])],
      [tensor("x", T.FLOAT, ["n", 2])], tensor("y", T.INT64, ["found"]), second=np.array(1))
write("user-and-items", [node("Shape", ["z"], ["times"]), node("Tile", ["x", "times"], ["users"]),
                         node("Concat", ["users", "z"], ["y"], axis=1)],
      [column, tensor("z", T.FLOAT, ["items", 1])], tensor("y", T.FLOAT, ["items", 2]))
write("best-three", [node("TopK", ["x", "k"], ["y", "places"], axis=0)], [column], tensor("y", T.FLOAT, [3, 1]),
      k=np.array([3]))
write("two-targets", [node("Shape", ["x"], ["times"], end=1), node("Concat", ["times", "two"], ["shape"], axis=0),
                      node("Abs", ["shape"], ["unknown"]), node("Expand", ["x", "unknown"], ["y"])],
      [column], tensor("y", T.FLOAT, ["n", "targets"]), two=np.array([2]))
write("shares-for-user", [node("Shape", ["z"], ["times"]), node("Tile", ["x", "times"], ["users"]),
                          node("Concat", ["users", "z"], ["pairs"], axis=1), node("Softmax", ["pairs"], ["y"], axis=0)],
      [column, tensor("z", T.FLOAT, ["items", 1])], tensor("y", T.FLOAT, ["items", 2]))
write("list-of-prices", [node("Clip", ["x", "least"], ["scores"]), node("Softmax", ["scores"], ["y"], axis=0)],
      [tensor("x", T.FLOAT, [4, 1])], tensor("y", T.FLOAT, [4, 1]), least=np.array(5, "f"))
write("list-of-counts", [node("Cast", ["x"], ["counts"], to=T.FLOAT), node("Clip", ["counts", "least"], ["scores"]),
                         node("Softmax", ["scores"], ["y"], axis=0)],
      [tensor("x", T.INT64, [4])], tensor("y", T.FLOAT, [4]), least=np.array(5, "f"))
write("batch-of-categories", [node("Cast", ["x"], ["ids"], to=T.INT64), node("Gather", ["table", "ids"], ["y"])],
      [tensor("x", T.FLOAT, [4])], tensor("y", T.FLOAT, [4]), table=np.array([7, 8, 9], "f"))
write("elements", [node("GatherElements", ["table", "x"], ["y"])], [tensor("x", T.INT64, ["n"])],
      tensor("y", T.FLOAT, ["n"]), table=np.ones(10, "f"))
for name, step in ("categories", "ArrayFeatureExtractor1"), ("neighbours", "knny_ArrayFeatureExtractor"):
    write(name, [node("Cast", ["x"], ["ids"], to=T.INT64), node("ArrayFeatureExtractor", ["table", "ids"], ["y"], step, domain=ML)],
          [column], tensor("y", T.FLOAT, [1, "n"]), table=np.ones((1, 3), "f"))
write("binarized-root", [node("Sqrt", ["x"], ["root"]), node("Binarizer", ["root"], ["y"], domain=ML)], [column],
      tensor("y", T.FLOAT, ["n", 1]))


def counter(name, pool, tokenexp="[a-zA-Z0-9_]+", length=1, stop=(), rows="n"):
    """Counts one word or n-gram, with the operators that skl2onnx writes for a CountVectorizer."""
    write(name, [node("StringNormalizer", ["x"], ["kept"], is_case_sensitive=1, locale="C", stopwords=stop or None),
                 node("Tokenizer", ["kept"], ["words"], domain="com.microsoft", mark=0, mincharnum=1, pad_value="#", tokenexp=tokenexp),
                 node("Flatten", ["words"], ["flat"]),
                 node("TfIdfVectorizer", ["flat"], ["y"], mode="TF", min_gram_length=length, max_gram_length=length, max_skip_count=0,
                      ngram_counts=[0] * length, ngram_indexes=[0], pool_strings=pool)],
          [tensor("x", T.STRING, [rows])], tensor("y", T.FLOAT, [rows, 1]))


counter("words-english", ["good"])
counter("words-german", ["schön"])
counter("words-own-pattern", ["schön"], tokenexp=r"\w+")
counter("words-any-script", ["schön"], tokenexp=r"[\pL\pN_]{2,}")
counter("words-pairs", ["buy", "car"], length=2)
counter("words-stopped", ["good"], stop=["the"])
counter("words-stopped-alone", ["good"], stop=["the"], rows=1)
write("merged", [node("Reshape", ["x", "one_row"], ["row"]), node("ReduceMean", ["row"], ["y"], axes=[1])],
      [tensor("x", T.FLOAT, ["n", "length"])], tensor("y", T.FLOAT, ["n", 1]), one_row=np.array([1, -1]))
write("masked", [node("Mul", ["x", "z"], ["y"])], [tensor(name, T.FLOAT, ["n", "length"]) for name in "xz"],
      tensor("y", T.FLOAT, ["n", "length"]))
write("extended", [node("Add", ["x", "z"], ["sum"]), node("Log", ["sum"], ["y"])], [tensor("z", T.FLOAT, ["n", 1]), column],
      tensor("y", T.FLOAT, ["n", 1]), tensor("sum", T.FLOAT, ["n", 1]))
leaf = {f"nodes_{name}": [0] for name in ("treeids", "nodeids", "featureids", "truenodeids", "falsenodeids")}
write("three-targets", [node("TreeEnsembleRegressor", ["x"], ["y"], domain=ML, n_targets=3, nodes_modes=["LEAF"], nodes_values=[0.0], **leaf,
                             target_treeids=[0] * 3, target_nodeids=[0] * 3, target_ids=[0, 1, 2], target_weights=[1.0, 2.0, 3.0])],
      [column], tensor("y", T.FLOAT, ["n", 1]))
write("pairs", [node("Transpose", ["x"], ["row"]), node("Sub", ["x", "row"], ["gaps"]), node("ReduceMax", ["gaps"], ["y"], axes=[1])],
      [column], tensor("y", T.FLOAT, ["n", 1]))
