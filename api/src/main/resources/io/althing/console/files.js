// Reads files that are about to be registered, a piece at a time: a model may be larger than the browser's memory.
const PIECE = 4 << 20;

async function bytes(file, from, to) {
  return new Uint8Array(await file.slice(from, to).arrayBuffer());
}

// ---- SHA-256 (FIPS 180-4). Browsers have their own only over HTTPS, and only for a whole file at once ----

const PRIMES = [];
for (let n = 2; PRIMES.length < 64; n++) if (PRIMES.every(prime => n % prime)) PRIMES.push(n);
const fraction = root => (root % 1) * 2 ** 32;
const ROUNDS = Int32Array.from(PRIMES, prime => fraction(Math.cbrt(prime)));
const turned = (word, by) => word >>> by | word << 32 - by;

function absorb(state, blocks) {
  const view = new DataView(blocks.buffer, blocks.byteOffset, blocks.length);
  const words = new Int32Array(64);
  for (let at = 0; at + 64 <= blocks.length; at += 64) {
    for (let i = 0; i < 16; i++) words[i] = view.getInt32(at + 4 * i);
    for (let i = 16; i < 64; i++) {
      const early = words[i - 15], late = words[i - 2];
      words[i] = words[i - 16] + (turned(early, 7) ^ turned(early, 18) ^ early >>> 3) + words[i - 7] + (turned(late, 17) ^ turned(late, 19) ^ late >>> 10);
    }
    let a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
    for (let i = 0; i < 64; i++) {
      const first = h + (turned(e, 6) ^ turned(e, 11) ^ turned(e, 25)) + (e & f ^ ~e & g) + ROUNDS[i] + words[i] | 0;
      const second = (turned(a, 2) ^ turned(a, 13) ^ turned(a, 22)) + (a & b ^ a & c ^ b & c) | 0;
      h = g; g = f; f = e; e = d + first | 0; d = c; c = b; b = a; a = first + second | 0;
    }
    state[0] += a; state[1] += b; state[2] += c; state[3] += d; state[4] += e; state[5] += f; state[6] += g; state[7] += h;
  }
}

// In hexadecimal. `progress` is told how many bytes were read.
export async function sha256(file, progress) {
  const state = Int32Array.from(PRIMES.slice(0, 8), prime => fraction(Math.sqrt(prime)));
  for (let at = 0; at < file.size; at += PIECE) {
    progress(at);
    absorb(state, await bytes(file, at, at + PIECE));
  }
  const rest = file.size % 64;
  const end = new Uint8Array(rest < 56 ? 64 : 128);
  end.set(await bytes(file, file.size - rest, file.size));
  end[rest] = 0x80;
  new DataView(end.buffer).setBigUint64(end.length - 8, BigInt(file.size) * 8n);
  absorb(state, end);
  return Array.from(state, word => (word >>> 0).toString(16).padStart(8, '0')).join('');
}

// ---- what an ONNX file says of itself; the numbers are those of onnx.proto ----

const DATATYPES = {1: 'FP32', 2: 'UINT8', 3: 'INT8', 4: 'UINT16', 5: 'INT16', 6: 'INT32', 7: 'INT64', 8: 'BYTES', 9: 'BOOL', 10: 'FP16', 11: 'FP64', 12: 'UINT32', 13: 'UINT64'};

// Protobuf messages, each a range of the file.
class Messages {
  #from = 0;
  #window = new Uint8Array();

  constructor(file) { this.file = file; }

  async #bytes(at, length) {
    if (at < this.#from || Math.min(at + length, this.file.size) > this.#from + this.#window.length) {
      this.#window = await bytes(this.file, at, at + Math.max(length, 1 << 18));
      this.#from = at;
    }
    return this.#window.subarray(at - this.#from, at - this.#from + length);
  }

  async #varint(place) {
    let value = 0n;
    for (const [i, byte] of (await this.#bytes(place.at, 10)).entries()) {
      value |= BigInt(byte & 0x7f) << BigInt(7 * i);
      if (byte < 0x80) { place.at += i + 1; return Number(BigInt.asIntN(64, value)); }
    }
    throw new RangeError();
  }

  // By the field's number: numbers, and ranges for all that has a length.
  async fields({from, to} = {from: 0, to: 0}) {
    const found = {};
    for (const place = {at: from}; place.at < to;) {
      const tag = await this.#varint(place);
      const kind = tag & 7;
      const value = kind === 0 || kind === 2 ? await this.#varint(place) : {1: 8, 5: 4}[kind];
      const start = place.at;
      if (kind) place.at += value;
      if (tag < 8 || !(place.at >= start && place.at <= to)) throw new RangeError();
      (found[tag >> 3] ??= []).push(kind ? {from: start, to: place.at} : value);
    }
    return found;
  }

  async text({from, to} = {from: 0, to: 0}) {
    return new TextDecoder().decode(await this.#bytes(from, to - from));
  }

  // Of a repeated number, which may be packed.
  async count(values = []) {
    let count = 0;
    for (const value of values) count += value.to ? (await this.#bytes(value.from, value.to - value.from)).filter(byte => byte < 0x80).length : 1;
    return count;
  }
}

// How many classes each output of a ZipMap has; the gateway serves it as a table.
async function tables(file, graph) {
  const classes = new Map();
  for (const range of graph[1] ?? []) {
    const node = await file.fields(range);
    if (await file.text(node[4]?.[0]) !== 'ZipMap') continue;
    for (const each of node[5] ?? []) {
      const attribute = await file.fields(each);
      const count = attribute[9]?.length ?? await file.count(attribute[8]);
      if (count) classes.set(await file.text(node[2][0]), count);
    }
  }
  return classes;
}

// The outputs of trees with several targets, and their number: skl2onnx declares one column for them.
async function treeWidths(file, graph) {
  const widths = new Map();
  for (const range of graph[1] ?? []) {
    const node = await file.fields(range);
    const operator = await file.text(node[4]?.[0]);
    let width = ['Identity', 'Cast'].includes(operator) && widths.get(await file.text(node[1]?.[0]));
    // the long attributes hold the trees
    for (const each of operator === 'TreeEnsembleRegressor' ? (node[5] ?? []).filter(({from, to}) => to - from < 32) : []) {
      const attribute = await file.fields(each);
      if (await file.text(attribute[1]?.[0]) === 'n_targets') width = attribute[3]?.[0];
    }
    if (width > 1) widths.set(await file.text(node[2]?.[0]), width);
  }
  return widths;
}

// Without a datatype or a shape where the file gives none.
async function tensor(file, range, classes) {
  const value = await file.fields(range);
  const name = await file.text(value[1]?.[0]);
  const type = await file.fields(value[2]?.[0]);
  // a sequence of maps is scikit-learn's ZipMap, which agents serve as a table
  if (type[4]) return {name, datatype: 'FP32', shape: [-1, classes.get(name) ?? -1], ...!(await file.fields((await file.fields(type[4][0]))[1]?.[0]))[5] && {sequence: true}};
  const {1: element, 2: extents} = await file.fields(type[1]?.[0]);
  const shape = [];
  for (const extent of (await file.fields(extents?.[0]))[1] ?? []) shape.push(Math.max(-1, (await file.fields(extent))[1]?.[0] ?? -1));
  return {name, datatype: DATATYPES[element?.[0]] ?? null, shape: extents ? shape : null};
}

// Gateways take any number of rows where a file fixes it, and `althing version register` registers that. Some exporters also write 1 for any number.
function withAnyRows({inputs, outputs}) {
  const rows = inputs[0]?.shape?.[0];
  const fixed = (rows === 1 || inputs[0]?.shape?.length > 1) && [...inputs, ...outputs].every(({shape}) => shape?.[0] === rows);
  for (const {shape} of fixed ? [...inputs, ...outputs] : outputs.filter(({shape}) => rows === -1 && shape?.[0] === 1)) shape[0] = -1;
  return {inputs, outputs};
}

// Its inputs and outputs, the other files in which it keeps weights, and the outputs whose declared width was corrected; undefined if it is not ONNX.
export async function onnx(model) {
  try {
    const file = new Messages(model);
    const graph = await file.fields((await file.fields({from: 0, to: model.size}))[7]?.[0]);
    const constants = new Set(), weights = new Set();
    for (const range of graph[5] ?? []) {
      const constant = await file.fields(range);
      constants.add(await file.text(constant[8]?.[0]));
      for (const each of constant[13] ?? []) {
        const pair = await file.fields(each);
        if (await file.text(pair[1]?.[0]) === 'location') weights.add((await file.text(pair[2]?.[0]))?.replace(/^(\.\/+)+/, ''));
      }
    }
    const classes = await tables(file, graph);
    const inputs = [], outputs = [];
    for (const range of graph[11] ?? []) inputs.push(await tensor(file, range, classes));
    for (const range of graph[12] ?? []) outputs.push(await tensor(file, range, classes));
    const widths = await treeWidths(file, graph);
    const misdeclared = outputs.filter(({name, shape}) => widths.has(name) && shape?.[1] === 1);
    for (const {name, shape} of misdeclared) shape[1] = widths.get(name);
    return outputs.length ? {schema: withAnyRows({inputs: inputs.filter(({name}) => !constants.has(name)), outputs}), weights: [...weights], ...misdeclared.length && {misdeclared}} : undefined;
  } catch (fault) {
    if (fault instanceof RangeError) return undefined;
    throw fault;
  }
}
