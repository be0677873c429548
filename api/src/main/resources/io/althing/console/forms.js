// The forms that create a model, register a version, edit, rename or delete either, begin a freeze and edit a policy.
const form = document.querySelector('form.form');
const fault = form.querySelector('[role=alert]');
const field = name => form.elements[name].value.trim();
const items = name => field(name).split(/[\s,]+/).filter(item => item);
const OWN = {'X-Requested-With': 'console'};
const AGAIN = 'Press the button once more';
const DOUBT = 'may have taken effect';
const SHAPELESS = 'Agents take such an input for a scalar, so export the model with its shape';
const EXAMPLES = 'reference-answers.json';

// ---- asking the node ----

function refusal(status, said) {
  if (status === 401) return new Error('Your sign-in has ended. Sign in again in another tab, and press the button once more');
  if (status === 412 && form.dataset.revision) return new Error('This has changed since you opened the page, so your change was not made. Copy what you typed, and reload the page', {cause: status});
  if (status === 412) return new Error(`Somebody changed this a moment ago, so your change was not made. ${AGAIN} to check it again`);
  return new Error(said?.detail ?? `The node answers ${status}`);
}

async function ask(method, path, body, headers) {
  const answer = await fetch(path, {
    method, headers: {...OWN, ...body && {'Content-Type': 'application/json'}, ...headers}, body: body && JSON.stringify(body),
    cache: 'no-store', signal: AbortSignal.timeout(15_000),
  }).catch(() => undefined);
  return {status: answer?.status, said: await answer?.json().catch(() => undefined)};
}

// The page as the node makes it now; an empty one without an answer.
async function pageNow() {
  const page = await fetch(location.href, {cache: 'no-store', signal: AbortSignal.timeout(15_000)}).then(answer => answer.text()).catch(() => '');
  return new DOMParser().parseFromString(page, 'text/html');
}

let unsettled = {};
// Tabs share the sign-in, and a node knows a repeat only from the same sender.
const reader = () => document.querySelector('.who').firstChild.textContent.trim();
let sender;

// The same again after no answer is the same request, with its first condition, and takes effect once.
async function change(method, path, body, condition) {
  if (unsettled.open && ![sender, 'anonymous'].includes(reader())) {
    throw new Error(`Your earlier try as ${sender} ${DOUBT}. To repeat it, sign in as ${sender} again; or see whether it did, and reload the page`);
  }
  if (!unsettled.open) sender = reader();
  const text = JSON.stringify([path, body]);
  if (method === 'POST' && unsettled.open?.text === text) Object.assign(unsettled, unsettled.open);
  if (method === 'POST' && unsettled.open && ![unsettled.text, unsettled.questioned].includes(text)) {
    unsettled.questioned = text;
    throw new Error(`Your earlier try ${DOUBT}, and this other request would not replace that one. ${AGAIN} to send it all the same`);
  }
  if (unsettled.text !== text) unsettled = {...unsettled, text, condition, key: crypto.getRandomValues(new Uint32Array(4)).join('-')};
  const {status, said} = await ask(method, path, body, {'Idempotency-Key': unsettled.key, ...unsettled.condition});
  // a proxy's login page comes with 200, too
  if (status === 204 || (status < 300 && said)) {
    // Back may restore this page with its script, and the same form is a new request then
    unsettled = {};
    return said;
  }
  if (said?.rule === 'removed-since') {
    unsettled = {};
    throw refusal(status, said);
  }
  if (!(status >= 400) || (status >= 500 && !(said?.detail && [503, 507].includes(status)))) {
    unsettled.open ||= {text, condition: unsettled.condition, key: unsettled.key};
    throw new Error(`${said?.detail ?? 'This node gave no answer'}. The change ${DOUBT}. ${AGAIN}; it takes effect only once`);
  }
  // a refusal settles only the tries under its key
  if (status < 500 && ![401, 429].includes(status)) unsettled = {open: unsettled.open?.key !== unsettled.key && unsettled.open};
  throw refusal(status, said);
}

// `act` gives the address at which its result is seen.
function onSubmit(act, {keepsDraft} = {}) {
  let unsent = false;
  let sending = false;
  form.addEventListener('input', () => { unsent = !keepsDraft; });
  form.querySelector('.actions a')?.addEventListener('click', ({ctrlKey, metaKey, shiftKey, altKey}) => { unsent &&= ctrlKey || metaKey || shiftKey || altKey; });
  addEventListener('signed-out', () => { unsent = sending = false; });
  addEventListener('beforeunload', leaving => { if (unsent || sending) leaving.preventDefault(); });
  // the first click of a double click may have raised a question that nobody has read yet
  form.addEventListener('click', event => { if (event.detail > 1 && event.target.matches('button:not([type])')) event.preventDefault(); });
  form.addEventListener('input', ({target: {value, maxLength}}) => {
    if (value.length === maxLength) fault.textContent = `This field ends after ${maxLength} characters; the rest is left out`;
  });
  form.addEventListener('submit', async event => {
    event.preventDefault();
    const button = form.querySelector('button:not([type])');
    button.disabled = true;
    fault.textContent = '';
    sending = true;
    // what is typed from now on would be lost
    const focused = document.activeElement;
    const fields = [...form.querySelectorAll('input:enabled, textarea:enabled')];
    for (const each of fields) each.disabled = true;
    const next = await act().catch(({message}) => {
      // a refusal speaks for its own try only
      fault.textContent = (unsettled.open && !message.includes(DOUBT) ? `Your earlier try ${DOUBT}, or may still do so. This one failed: ` : '') + message;
    });
    sending = false;
    for (const each of fields) each.disabled = false;
    // the next page may load slowly; its loading may be stopped, and Back may restore this one
    button.disabled = Boolean(next);
    unsent &&= !next;
    if ([...fields, button].includes(focused)) focused.focus({preventScroll: true});
    const enable = () => { button.disabled = false; };
    addEventListener('pageshow', enable, {once: true});
    window.navigation?.addEventListener('navigateerror', enable, {once: true});
    if (next) location.href = next; else fault.scrollIntoView({block: 'nearest'});
  });
}

// ---- a model ----

function newModel() {
  onSubmit(async () => {
    const {name} = await change('POST', '/v1/models', {model: field('model'), description: field('description'), ...field('owner') && {owner: field('owner')}});
    return `/console/models/${name}`;
  });
}

// ---- a version ----

function progress(words, done, all) {
  const box = form.querySelector('#progress');
  box.hidden = !words;
  box.querySelector('label').textContent = `${words}: ${(done / 1e6).toFixed(1)} of ${(all / 1e6).toFixed(1)} MB`;
  box.querySelector('progress').value = all ? done / all : 0;
}

// Only XMLHttpRequest tells how much was sent.
function upload(file, digest) {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('PUT', `/v1/artifacts/${digest}`);
    request.responseType = 'json';
    Object.entries({...OWN, 'Content-Type': 'application/octet-stream'}).forEach(header => request.setRequestHeader(...header));
    let stalled;
    const watch = () => { clearTimeout(stalled); stalled = setTimeout(() => request.abort(), 120_000); };
    request.onloadstart = watch;
    request.upload.onprogress = sent => { watch(); progress(`Sending ${file.name}`, sent.loaded, file.size); };
    request.onerror = request.onabort = () => reject(new Error(`The upload of ${file.name} broke off, and nothing was registered. ${AGAIN}`));
    request.onload = () => request.response?.sha256 ? resolve() : reject(refusal(request.status, request.response));
    request.send(file);
  });
}

// What may be a slip in a line of tags, metrics or parameters; empty if nothing.
function doubtAbout(name, line, key, value) {
  const several = /^[^=]+=[^=([{"']*,\s*[\w.-]+\s*=/.test(line) || /^[\w.-]+=[\w.+-]+(;?\s+[\w.-]+=\S+)+$/.test(line) || (name === 'metrics' && /=[^\s;]*[\s;]/.test(key));
  if (several) return `The line "${line}" seems to have several ${name}; write each on its own line. `;
  if (name === 'metrics' && !/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(value)) return `Searches cannot compare "${value}"; write ${key} as a number alone, such as -0.5. `;
  return /.[,;]$/.test(value) ? `The value of ${key} ends with "${value.at(-1)}", which searches would take as a part of it. ` : '';
}

const doubted = {};

function pairs(name) {
  const found = new Map();
  let doubts = '';
  for (const line of field(name).split('\n').map(text => text.trim()).filter(Boolean)) {
    // a metric's value is a number, while its name may be recall@fpr=0.01
    const [, key, value] = line.match(name === 'metrics' ? /^([^=].*?)\s*=\s*([^=]*)$/ : /^([^=]+?)\s*=\s*(.*)$/) ?? [];
    if (!key) throw new Error(`The line "${line}" of the ${name} is not NAME=VALUE`);
    if (found.has(key)) throw new Error(`The ${name} name ${key} twice`);
    doubts += doubtAbout(name, line, key, value);
    found.set(key, value);
  }
  if (doubts && doubted[name] !== doubts) {
    doubted[name] = doubts;
    throw new Error(`${doubts}${AGAIN} to keep it as it is`);
  }
  return Object.fromEntries(found);
}

function typedSchema() {
  let schema;
  try { schema = JSON.parse(field('ioSchema')); } catch (why) { throw new Error(`The inputs and outputs are no JSON: ${why.message}`); }
  const open = [schema?.inputs, schema?.outputs].flat().find(tensor => tensor?.shape === null || tensor?.datatype === null);
  if (open?.shape === null && [schema.inputs].flat().includes(open)) throw new Error(`The file does not say the shape of ${open.name}. ${SHAPELESS}`);
  if (open) throw new Error(`The file does not say the shape or datatype of ${open.name}. Write it in place of null, such as [-1, 10], where -1 is any length`);
  return schema;
}

function written({inputs, outputs}) {
  const list = tensors => tensors.map(({name, datatype, shape, optional, fill}) => `\n  ${JSON.stringify({name, datatype, shape, optional, fill})}`).join(',');
  return `{"inputs": [${list(inputs)}],\n"outputs": [${list(outputs)}]}`;
}

// The file's tensors, each as it was registered for another version if the file allows that: it may leave lengths open, and knows nothing optional.
export function likeRegistered(own, registered) {
  const allows = (side, {name, datatype, shape}, wanted) => {
    // an input with a fixed length refuses requests, but for its rows, which the gateway fills up
    const mayFix = i => side === 'outputs' || (i === 0 && (shape[0] === 1 || shape.length > 1));
    return name === wanted.name && datatype === wanted.datatype && (!shape || (shape.length === wanted.shape.length
      && shape.every((length, i) => length === wanted.shape[i] || length < 0 || (wanted.shape[i] < 0 && mayFix(i)))));
  };
  const [inputs, outputs] = ['inputs', 'outputs'].map(side => own[side].map(tensor => registered[side].find(wanted => allows(side, tensor, wanted)) ?? tensor));
  return {inputs: inAnyOrder(inputs, registered.inputs) ? registered.inputs : inputs, outputs};
}

const inAnyOrder = (tensors, wanted) => tensors.length === wanted.length && wanted.every(each => tensors.includes(each));

function fillWarning(schema, onnx) {
  const inputs = [schema?.inputs].flat().filter(input => input?.optional);
  const unfilled = onnx && inputs.find(({fill}) => (fill ?? null) === null);
  if (unfilled) return `${unfilled.name} is optional, and agents run an ONNX file only if it has a fill, such as "fill": "0".`;
  const kinds = [[/^BOOL/, /^(true|false)$/, '"true" or "false"'], [/^UINT/, /^(0|[1-9]\d*)$/, 'a whole number of 0 or more'],
    [/^INT/, /^-?(0|[1-9]\d*)$/, 'a whole number'], [/^B?FP?\d/, /^(NaN|-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?)$/, 'a number such as "0.5", or "NaN"']];
  return inputs.flatMap(({name, datatype, fill}) => kinds.filter(([kind, values]) => kind.test(datatype) && typeof fill === 'string' && !values.test(fill))
    .map(([, , wanted]) => `Agents may not take the fill "${fill}" of ${name} as ${datatype}; write ${wanted}.`)).join(' ');
}

// The rules of ModelSchema.differencesFrom, as far as the file tells: it may declare too few dimensions of an output, or a width of 1.
function fileWarning(typed, {schema: own, misdeclared = []}) {
  const signed = tensor => String(tensor.datatype).replace(/^U(?=INT(16|32|64))/, '');
  const faults = ['inputs', 'outputs'].flatMap(side => [typed?.[side]].flat().filter(Boolean).flatMap(tensor => {
    const real = own[side].find(({name}) => name === tensor.name);
    if (!real) return `its ${side} are ${own[side].map(({name}) => name).join(', ')}, not ${tensor.name}`;
    if (real.datatype && signed(real) !== signed(tensor)) return `its ${real.name} is ${real.datatype}`;
    if (misdeclared.some(({name}) => name === real.name) && tensor.shape?.[1] === 1) return [];
    if (side === 'inputs' && !real.shape && tensor.shape?.length) return `its ${real.name} has no shape. ${SHAPELESS}`;
    const further = tensor.shape?.length - real.shape?.length;
    const differs = real.shape && (further < 0 || (side === 'inputs' && further > 0)
      || real.shape.some((length, i) => length >= 0 && tensor.shape?.[i] >= 0 && length !== tensor.shape[i]));
    return differs ? `its ${real.name} has the shape [${real.shape.join(', ')}]` : [];
  }));
  const left = own.inputs.find(({name}) => ![typed?.inputs].flat().some(tensor => tensor?.name === name));
  const first = faults[0] ?? (left && `it also needs the input ${left.name}`);
  return first && `The file declares something else: ${first}. An edit here does not change the model, and agents refuse a version that is not as written.`;
}

// Chromium reads no file that has changed since it was chosen.
function unreadable(file) {
  throw new Error(`${file.name} cannot be read; it may have changed. Choose it again`);
}

// Firefox reads such a file up to its former size; only a stream has the true length.
async function requireFormerSize(file) {
  let length = 0;
  await file.stream().pipeTo(new WritableStream({write: piece => { length += piece.length; }})).catch(() => unreadable(file));
  if (length !== file.size) unreadable(file);
}

async function requireExamples(file) {
  await requireFormerSize(file);
  const text = await file.slice(0, 16 << 20).text().catch(() => unreadable(file));
  if (file.size > 16 << 20) throw new Error(`${file.name} is larger than the 16 MiB of examples that agents read; write fewer rows`);
  let examples;
  // as Python writes it, it may have NaN
  try { examples = JSON.parse(text.replace(/\+?(NaN|Infinity|INF)/g, '0')); } catch (why) { throw new Error(`${file.name} is no JSON: ${why.message}`); }
  if (![examples?.inputs, examples?.outputs].every(side => side instanceof Object && Object.values(side).length)) {
    throw new Error(`${file.name} holds no examples; write {"inputs": rows, "outputs": answers}`);
  }
}

async function newVersion() {
  const program = import(form.dataset.program);
  const {model, created, served} = form.dataset;
  const registered = served && JSON.parse(form.dataset.schema);
  const note = form.querySelector('#schema-note');
  const isOnnx = () => field('format').toLowerCase() === 'onnx';
  const sent = new Set();
  let offered;
  let reading;
  let turns = 0;
  const plainNote = note.textContent;
  if (registered) form.elements.ioSchema.value = written(registered);
  let questioned;
  let ofFile;
  let unfit;

  // as an agent chooses it
  async function inspect() {
    const files = [...form.elements.files.files];
    const models = files.filter(({name}) => name.endsWith('.onnx'));
    if (models.length > 1) throw new Error(`These are ${models.length} models; choose one, with the files of its weights`);
    const file = models[0] ?? files[0];
    const read = await (await program).onnx(file).catch(() => unreadable(file));
    if (!read) await requireFormerSize(file);
    if (!read) throw new Error(`${file.name} is not an ONNX model. Export the model to ONNX, or name its format if another server runs it`);
    return {file, ...read, missing: read.weights.find(name => !files.some(each => each.name === name))};
  }

  async function describe(turn) {
    fault.textContent = '';
    unfit = undefined;
    ofFile = {className: 'note', textContent: plainNote};
    Object.assign(note, ofFile);
    if (!isOnnx() || !form.elements.files.files.length) return;
    note.textContent = 'Reading the file…';
    try {
      const {file, schema, misdeclared = []} = await inspect();
      if (turn !== turns) return;
      const described = registered ? likeRegistered(schema, registered) : schema;
      // as the command registers them, so that its versions can follow this one
      const open = misdeclared.filter(output => described.outputs.includes(output)).map(({name, shape}) =>
        `The output ${name} has ${shape.splice(1, 1, -1)} columns, and the file declares 1. With -1, a later version with another width is not refused.`);
      const text = written(described);
      const sequences = [...schema.inputs, ...schema.outputs].filter(each => each.sequence).map(({name}) => `${name} is a sequence, which agents cannot serve. Export the model with tensors.`);
      const faults = [...sequences, ...open];
      ofFile = {className: faults.length ? 'doubtful' : 'note', textContent: [`Read from ${file.name}.`, ...faults].join(' ')};
      const edited = field('ioSchema') && field('ioSchema') !== (offered ?? (registered && written(registered)));
      // an edit stays while the file says the same
      if (edited && text === offered) return Object.assign(note, ofFile);
      const replaced = edited && field('ioSchema') !== text && 'They replace what you had typed.';
      form.elements.ioSchema.value = offered = text;
      unfit = (await judged(JSON.parse(text))).said?.warning;
      if (turn !== turns) return;
      const news = [replaced, unfit].filter(Boolean).join(' ');
      note.className = news ? 'doubtful' : ofFile.className;
      note.textContent = `${ofFile.textContent} ${news || (registered && text === written(registered) ? `They are those of ${served}.` : '')}`;
    } catch (why) {
      if (turn === turns) [note.textContent, fault.textContent] = [plainNote, why.message];
    }
  }

  function read() {
    const turn = ++turns;
    reading = describe(turn).then(() => { if (turn === turns) reading = undefined; });
  }

  async function store(file, name, format) {
    const digest = await (await program).sha256(file, done => progress(`Reading ${file.name}`, done, file.size)).catch(() => unreadable(file));
    await requireFormerSize(file);
    // the node deletes a file that no version names, a day after it was sent or asked for
    if (!sent.has(digest) || (await ask('HEAD', `/v1/artifacts/${digest}`)).status !== 200) await upload(file, digest);
    sent.add(digest);
    return {name, format, digest, size: file.size};
  }

  async function requireSameModel() {
    const {status, said} = await ask('GET', `/v1/models/${model}?consistency=local`);
    if (!status) throw new Error(`This node gave no answer, so the version was not sent. ${AGAIN}, or open the console of another region`);
    if (status === 404) throw new Error(`${model} was renamed or deleted since you opened the page. Copy what you typed, and reload the page`);
    if (status === 200 && said && Date.parse(said.createdAt) !== Number(created)) {
      throw new Error(`Another model has taken the name ${model} since you opened the page. To register the version there, reload the page`);
    }
  }

  const judged = schema => ask('POST', `/console/models/${model}/register/check`, schema);

  // Asks once about each warning, and leaves the field as it is.
  async function requireFit(schema, own) {
    const {status, said} = await judged(schema);
    if ([400, 422].includes(status)) throw refusal(status, said);
    const whole = [own && fileWarning(schema, own), fillWarning(schema, isOnnx()), said?.warning ?? 'This node does not say whether the inputs and outputs fit what is served.'].filter(Boolean).join(' ');
    if (!whole || whole === questioned) return;
    questioned = whole;
    throw new Error(`${whole} ${AGAIN} to register it all the same`);
  }

  // Each file stands in with a digest of its own.
  async function requireAcceptable(body) {
    const artifacts = [...form.elements.files.files].map(({name, size}, at) => ({name, size, format: field('format'), digest: String(at).padStart(64, '0')}));
    const {status, said} = await ask('POST', `/console/models/${model}/register/try`, {...body, artifacts});
    if ([400, 409, 422].includes(status)) throw refusal(status, said);
  }

  // Reading a large file takes minutes.
  async function requireSizes() {
    const most = (await ask('GET', `/v1/artifacts/${'0'.repeat(64)}/upload`)).said?.maxBytes;
    const large = [...form.elements.files.files].find(file => file.size > most);
    if (large) throw new Error(`${large.name} has ${large.size} bytes, and this node takes at most ${most}. Make the file smaller, or raise artifacts.maxBytes in node.json`);
  }

  form.elements.files.addEventListener('change', read);
  // choosing the same path again counts as cancel, although the file may be a new export
  form.elements.files.addEventListener('cancel', read);
  form.elements.format.addEventListener('change', read);
  form.elements.ioSchema.addEventListener('input', () => { if (!reading) Object.assign(note, ofFile); });
  onSubmit(async () => {
    if (reading) {
      await reading;
      questioned = unfit;
      if (note.className === 'doubtful') throw new Error(`${note.textContent} ${AGAIN} to register it all the same`);
    }
    const version = field('version');
    // in an address, these would name the list or the model
    if (/^\.{0,2}$/.test(version)) throw new Error('A version name begins with a letter or digit');
    // a field called dataset would hide the form's own
    const [dataset, ...datasets] = items('data').map(digest => digest.toLowerCase().replace(/^sha256:/, ''));
    const told = {parent: field('parent'), code: field('code'), dataset, datasets, trainer: field('trainer'), run: field('run'),
      base: field('base'), features: items('features'), components: items('components')};
    const lineage = Object.fromEntries(Object.entries(told).filter(([, value]) => value?.length));
    const body = {version, description: field('description'), ioSchema: typedSchema(), metrics: pairs('metrics'), lineage: {...lineage, parameters: pairs('parameters')}};
    const own = isOnnx() && await inspect();
    const {file, missing} = own || {};
    if (missing) throw new Error(`${file.name} keeps weights in ${missing}; choose both files${missing.includes('/') ? ' with althing version register, since a browser sends no folders' : ''}`);
    const [examples] = form.elements.examples.files;
    const amongFiles = [...form.elements.files.files].find(each => each.name === EXAMPLES);
    if (examples && amongFiles) throw new Error(`The examples are stored as ${EXAMPLES}, and one of the model's files has that name; choose it only once`);
    if (examples ?? amongFiles) await requireExamples(examples ?? amongFiles);
    await requireSameModel();
    // a bad or taken name is refused before a long upload; after an unsettled try, that try may have taken it
    const known = unsettled.key ? {} : await ask('GET', `/v1/models/${model}/versions/${encodeURIComponent(version)}?consistency=local`);
    if (known.status === 200) throw new Error(`${model} has a version ${version} already, and versions do not change; choose another name`);
    if (known.status >= 400 && known.status < 500 && known.status !== 404) throw refusal(known.status, known.said);
    await requireSizes();
    if (!unsettled.open) await requireAcceptable(body);
    await requireFit(body.ioSchema, own);
    try {
      const artifacts = [];
      for (const each of form.elements.files.files) artifacts.push(await store(each, each.name, field('format')));
      if (examples) artifacts.push(await store(examples, EXAMPLES, 'json'));
      await requireSameModel();
      await requireFit(body.ioSchema, own);
      await change('POST', `/v1/models/${model}/versions`, {...body, artifacts});
    } finally {
      progress('', 0, 0);
    }
    return `/console/models/${model}`;
  });
}

// ---- editing, renaming and deleting ----

// of a model's tags, the last change of each wins
const content = some => [...some.children].filter(part => !part.matches('.tag') || some.dataset.path.includes('/versions/')).map(part => part.outerHTML).join('');
const shown = content(form);

// The revision also rises with what the form does not show, as when a region has fetched a version's files.
function changeAsShown(method, path, body) {
  return change(method, path, body, {'If-Match': `"${form.dataset.revision}"`}).catch(async refused => {
    // pages come from the node's own copy, which is current after this read
    const now = refused.cause === 412 && !unsettled.open && (await ask('GET', `/v1${form.dataset.path}`)).status === 200
      && (await pageNow()).getElementById(form.getAttribute('id'));
    if (!now || content(now) !== shown || now.dataset.created !== form.dataset.created || now.dataset.revision === form.dataset.revision) throw refused;
    form.dataset.revision = now.dataset.revision;
    return changeAsShown(method, path, body);
  });
}

// Sends only what was changed, so that the rest keeps its exact text and others' changes of it.
function edit() {
  const {path} = form.dataset;
  const changed = input => input && input.value !== (input.matches('input') ? input.defaultValue.replace(/[\r\n]/g, '') : input.defaultValue);
  onSubmit(async () => {
    const rows = [...form.querySelectorAll('.tag')].map(row => ({key: row.dataset.key, text: row.querySelector('textarea'), removed: row.querySelector('input').checked}));
    const [edited, added] = [rows.filter(row => !row.removed && changed(row.text)), pairs('tags')];
    const twice = edited.find(row => Object.hasOwn(added, row.key));
    if (twice) throw new Error(`The tags name ${twice.key} twice`);
    const tags = {...Object.fromEntries(edited.map(row => [row.key, row.text.value.trim()])), ...added};
    const untag = rows.filter(row => row.removed && !Object.hasOwn(tags, row.key)).map(row => row.key);
    const texts = ['description', 'owner'].filter(name => changed(form.elements[name])).map(name => [name, field(name)]);
    const body = {...Object.fromEntries(texts), tags, untag};
    // what differs from the page is then no longer what differs from the registry
    if (unsettled.open && unsettled.text !== JSON.stringify([`/v1${path}`, body])) throw new Error(`Your earlier try ${DOUBT}. To change anything else, copy what you typed, and reload the page`);
    if (texts.length || untag.length || Object.keys(tags).length) await changeAsShown('PATCH', `/v1${path}`, body);
    return `/console${path}`;
  });
}

function rename() {
  const {path} = form.dataset;
  onSubmit(async () => {
    const to = field('to');
    if (to === form.elements.to.defaultValue) throw new Error('This is its present name; type another');
    await changeAsShown('POST', `/v1${path}/rename`, {to});
    return `/console${path.replace(/[^/]+$/, to)}`;
  });
}

// The revision covers neither a model's versions nor aliases.
async function requireSameLoss(path) {
  // pages come from the node's own copy, which is current after this read
  const {status, said} = await ask('GET', `/v1${path}`);
  if (status === 404 && unsettled.open) return;
  if (status !== 200) throw status ? refusal(status, said) : new Error(`This node gave no answer. ${AGAIN}`);
  const now = (await pageNow()).querySelector('#loss');
  if (now?.dataset.loss !== document.querySelector('#loss').dataset.loss) {
    throw new Error(`Nothing was deleted: ${now ? 'what would go has changed since you opened the page, or its description, tags or owner have. Press "Cancel", and look at it first'
      : 'the node does not offer this deletion now. Reload the page'}`);
  }
}

function remove() {
  const {path} = form.dataset;
  const [, , model, , version] = path.split('/');
  onSubmit(async () => {
    if (field('confirmed') !== (version ?? model)) throw new Error(`To confirm, type ${version ?? model}`);
    await requireSameLoss(path);
    await changeAsShown('DELETE', `/v1${path}${field('reason') && `?reason=${encodeURIComponent(field('reason'))}`}`);
    return version ? `/console/models/${model}` : '/console/models';
  });
}

// ---- a freeze ----

function newFreeze() {
  const {until} = form.elements;
  const inZone = at => new Date(at - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
  const morning = days => (at => new Date(at.getFullYear(), at.getMonth(), at.getDate() + days, 9))(new Date());
  // in the hour that autumn repeats, a time that has passed comes again
  const chosen = () => {
    const first = new Date(until.value);
    const second = new Date(first.getTime() + 3_600_000);
    return first <= new Date() && inZone(second) === until.value ? second : first;
  };
  const describe = () => {
    const end = chosen();
    const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
    form.querySelector('#until-note').textContent = `In your zone, ${zone}` + (isNaN(end) ? '.'
      : `: a ${end.toLocaleDateString('en', {weekday: 'long'})}${end.getTimezoneOffset() ? `. In UTC that is ${end.toLocaleDateString('en', {weekday: 'long', timeZone: 'UTC'})}, ${end.toISOString().slice(0, 16).replace('T', ' ')}` : ''}.`);
  };
  until.value = inZone(morning(1));
  until.max = inZone(new Date(Date.now() + 366 * 86_400_000));
  until.addEventListener('input', describe);
  describe();
  onSubmit(async () => {
    const boxes = [...form.querySelectorAll('[name=region]')];
    const regions = boxes.filter(box => box.checked).map(box => box.value);
    // with a blank before it, the star of "fraud *" must not stand for all models
    const models = field('models').split(',').map(name => name.trim()).filter(name => name);
    // the node takes an empty list for all
    if (!regions.length) throw new Error('Choose at least one region');
    if (field('models') && !models.length) throw new Error('Name the models, or leave the field empty');
    if (chosen() <= new Date()) throw new Error('This time has passed; choose a later one');
    const all = form.dataset.everywhere === 'true' && regions.length === boxes.length;
    const body = {until: chosen().toISOString(), reason: field('reason'), regions: all ? [] : regions, models};
    const repeated = unsettled.open;
    const {id} = await change('POST', '/v1/freezes', body);
    if (repeated && (await ask('GET', '/v1/freezes')).said?.items?.every(freeze => freeze.id !== id)) {
      throw new Error(`Your earlier try began a freeze, and somebody has lifted it since. ${AGAIN} to begin another`);
    }
    return '/';
  });
}

// ---- a policy ----

function element(tag, className, ...content) {
  const made = Object.assign(document.createElement(tag), {className});
  made.append(...content);
  return made;
}

function select(text, line) {
  const lines = text.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
  text.focus();
  text.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  // lines wrap, so a flat copy measures those above
  const above = Object.assign(text.cloneNode(), {value: lines.slice(0, line - 1).join('\n')});
  above.style.height = '0';
  text.after(above);
  const depth = above.scrollHeight;
  above.remove();
  text.scrollTop = depth - text.clientHeight / 4;
  const top = text.getBoundingClientRect().top + depth - text.scrollTop;
  if (top < 20 || top > innerHeight - 40) scrollBy(0, top - innerHeight / 3);
}

function showCheck({faults, warnings, changes}, text) {
  const verdict = form.querySelector('#verdict');
  const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;
  verdict.className = faults.length ? 'bad' : '';
  verdict.textContent = faults.length ? count(faults.length, 'fault')
    : `No fault, ${warnings.length ? `${count(warnings.length, 'warning')}, ` : ''}${count(changes.length, 'change')} from the active policy`;
  const place = line => Object.assign(element('button', 'quiet', `Line ${line}`), {type: 'button', onclick: () => select(text, line)});
  form.querySelector('#findings').replaceChildren(
    ...faults.map(({line, words}) => element('li', '', ...line ? [place(line), ' '] : [], words)),
    ...warnings.map(words => element('li', 'doubtful', words)));
  const value = (tag, words) => element('td', '', words ? element(tag, '', words) : '–');
  form.querySelector('#changes').hidden = !changes.length;
  form.querySelector('#changes tbody').replaceChildren(
    ...changes.map(each => element('tr', '', Object.assign(element('th', '', each.field), {scope: 'row'}), value('del', each.before), value('ins', each.after))));
}

function editPolicy() {
  const {region, digest, name} = form.dataset;
  const text = form.elements.text;
  const original = text.value;
  // an edit outlasts a reload and a new sign-in, and remembers which file it began with
  const key = `policy ${region}`;
  const draft = JSON.parse(sessionStorage.getItem(key)) ?? {text: original, base: digest};
  const CHANGED = 'Another file was proposed since you began this edit';
  let timer;
  // the other file that the question on the screen is about
  let questioned;
  let warned;
  const cutOff = () => document.querySelector('#cut-off').textContent.trim();
  text.value = draft.text;
  document.querySelector('#kept').hidden = draft.text === original;

  async function check() {
    const asked = text.value;
    const {status, said} = await ask('POST', '/console/policies/check', {...region && {region}, text: asked});
    if (!said?.faults) throw status ? refusal(status, said) : new Error('This node does not answer');
    // a try without an answer may have proposed this text
    if (said.proposed === said.typed) {
      draft.base = said.proposed;
      if (asked === text.value) sessionStorage.removeItem(key);
    }
    if (said.proposed && said.proposed === draft.submitted) {
      draft.base = said.proposed;
      if (sessionStorage.getItem(key)) keep();
    }
    if ((said.proposed ?? '') !== draft.base) said.warnings.unshift(`${CHANGED}, and your text may lack its changes. "Discard my changes" shows that file.`);
    if (asked === text.value) showCheck(said, text);
    return said;
  }

  function recheck() {
    const asked = text.value;
    const slow = setTimeout(() => asked === text.value && Object.assign(form.querySelector('#verdict'), {className: '', textContent: 'Checking…'}), 1000);
    check().then(() => { if (warned === null && !cutOff()) warned = undefined; }, why => {
      showCheck({faults: [], warnings: [why.message], changes: []}, text);
      form.querySelector('#verdict').textContent = 'Not checked';
      clearTimeout(timer);
      timer = setTimeout(recheck, 5000);
    }).finally(() => clearTimeout(slow));
  }

  function keep() {
    if (text.value === original && draft.base === digest) sessionStorage.removeItem(key); else sessionStorage.setItem(key, JSON.stringify({...draft, text: text.value}));
  }

  text.addEventListener('input', () => {
    keep();
    fault.textContent = '';
    questioned = undefined;
    clearTimeout(timer);
    timer = setTimeout(recheck, 300);
  });
  form.querySelector('#discard').addEventListener('click', () => {
    if (text.value !== original && !confirm('Discard your changes to this file?')) return;
    sessionStorage.removeItem(key);
    location.reload();
  });
  form.querySelector('#download').addEventListener('click', async event => {
    if (event.detail > 1) return;
    // the text must be savable without a node, too
    const current = check().then(said => cutOff() ? {...said, proposed: null, why: 'This node is cut off from the others'} : said);
    const {proposed = '', typed, why, faults} = await Promise.race([current, new Promise((_, late) => setTimeout(late, 3000))]).catch(error => ({proposed: null, why: error?.message.split('. ')[0]}));
    const unseen = proposed !== draft.base && proposed !== warned;
    warned = proposed;
    const news = proposed === null ? `${why ?? 'This node does not answer'}, so another file may have been proposed unnoticed` : CHANGED;
    fault.textContent = unseen ? `${news}, and your text may undo it. To download yours all the same, press the button once more` : '';
    if (unseen) return;
    if (faults?.length) fault.textContent = `The saved file has a fault, and no region will use it: ${faults[0].words}`;
    draft.submitted = typed;
    keep();
    Object.assign(document.createElement('a'), {href: URL.createObjectURL(new Blob([text.value], {type: 'application/yaml'})), download: name}).click();
  });
  onSubmit(async () => {
    const {proposal, proposed = '', typed, revision} = await check();
    if (!proposal) throw new Error('Mend the faults first');
    if (proposed !== draft.base && proposed !== questioned) {
      questioned = proposed;
      // to repeat an earlier try that took effect would replace nothing
      unsettled = {};
      throw new Error(`${CHANGED}. To replace it with yours, press the button once more`);
    }
    const repeated = unsettled.open;
    draft.submitted = typed;
    keep();
    await change('PUT', '/v1/policies/global', proposal, {'If-Match': `"${revision}"`});
    const now = repeated && await check().catch(() => undefined);
    if (now && now.proposed !== now.typed) {
      questioned = now.proposed;
      throw new Error('Your earlier try took effect, and another file was proposed since. To replace it with yours, press the button once more');
    }
    sessionStorage.removeItem(key);
    return '/console/policies';
  }, {keepsDraft: true});
  document.addEventListener('visibilitychange', () => document.hidden || recheck());
  recheck();
}

({'new-model': newModel, register: newVersion, edit, rename, delete: remove, freeze: newFreeze, policy: editPolicy})[form.getAttribute('id')]();
