// Keeps a page as it is in the registry now, and sends what its buttons stand for. Without it the pages still read.
const content = document.querySelector('#content');
const dialog = document.querySelector('#ask');

// ---- as it is now ----

// Asking again and again needs no connection that stays: browsers have six for a server, and people more tabs than that.
const PAUSE = 1000;
const PATIENCE = 5000;
const silence = document.querySelector('#silence');
const [loading] = performance.getEntriesByType('navigation');
// A search may read the whole registry, and an open tab would keep the node at that. A cheap page then tells whether the node answers.
const slow = location.search && loading.responseStart - loading.requestStart > PAUSE / 2 && content.querySelector('#slow');
let showing = false;
let tag = '';
let asked = 0;
let answered = Date.now();
let renewed = answered;
// A hidden tab or a sleeping machine asks nothing, and then does not know when the node fell silent.
let firstUnanswered;
// a link stays active after a drag or its context menu, so a press counts only for a while
let lastPress = -Infinity;
for (const press of ['pointerdown', 'pointerup']) addEventListener(press, () => { lastPress = performance.now(); });
addEventListener('keydown', event => { if (event.key === ' ') lastPress = performance.now(); });
// the forms that the reader has changed; by their addresses, since a renewal may replace them
const touched = new Set();
content.addEventListener('input', ({target}) => { if (target.form) touched.add(target.form.action); });

// A button that is replaced while it is held down gets no click, selected text would be lost before it is copied, and a form would lose its files.
function still() {
  const held = performance.now() - lastPress < PATIENCE && (content.querySelector('button:active, a:active') || !getSelection().isCollapsed);
  return slow || document.hidden || dialog.open || content.querySelector('form.form') || held || content.dataset.still;
}

// The same for a link, a field or a button in every version of the page, and another for a button that does something else.
function identity(element) {
  return element.id || element.getAttribute('href') || element.name || [element.dataset.post, element.dataset.body, element.textContent].join(' ');
}

// What has not changed stays, and with it the text that is selected and how far a table is scrolled.
function patch(old, fresh) {
  const parts = [...fresh.childNodes];
  if (parts.length !== old.childNodes.length) { old.replaceChildren(...parts); return; }
  [...old.childNodes].forEach((part, i) => {
    if (part.isEqualNode(parts[i])) return;
    if (part.cloneNode().isEqualNode(parts[i].cloneNode()) && !part.matches('a, button')) patch(part, parts[i]);
    else part.replaceWith(parts[i]);
  });
}

const written = at => at.toISOString().slice(0, 19).replace('T', ' ');
const inZone = at => written(new Date(at - at.getTimezoneOffset() * 60_000));

// The reader's time, and UTC beside it if that differs, since logs and commands have UTC.
function times(at) {
  const [local, utc] = [inZone(at), written(at)];
  return local === utc ? [`${utc} UTC`] : [`${local} `, `(${local.startsWith(utc.slice(0, 10)) ? utc.slice(11) : utc} UTC)`];
}

// For a sentence, which needs no date for today.
function when(at) {
  return times(at).join('').replace(new RegExp(`^${inZone(new Date()).slice(0, 11)}`), '');
}

function localize(page) {
  for (const time of page.querySelectorAll('time')) {
    const [local, utc] = times(new Date(time.dateTime));
    if (utc) time.replaceChildren(local, Object.assign(document.createElement('small'), {textContent: utc}));
  }
}

function replace(fresh) {
  // a form's script runs only when the page is loaded
  if (fresh.querySelector('form.form')) { location.reload(); return; }
  localize(fresh);
  // a version's name or a policy's region, without the state beside it
  const subject = details => details.id || details.closest('tr, section').querySelector('b, h2').firstChild.textContent;
  const opened = [...content.querySelectorAll('details[open]')].map(subject);
  for (const details of fresh.querySelectorAll('details')) details.open = opened.includes(subject(details));
  const changed = input => touched.has(input.form?.action)
    || (input.options ? !input.selectedOptions[0]?.defaultSelected : input.value !== input.defaultValue);
  const FIELDS = 'input:not([type=checkbox]), select';
  const ticked = [...content.querySelectorAll('[type=checkbox]:checked')].map(box => box.value);
  const typed = new Map([...fresh.querySelectorAll(FIELDS), ...[...content.querySelectorAll(FIELDS)].filter(changed)]
    .map(input => [input.name, input.value]));
  const focused = document.activeElement;
  const {top} = focused.getBoundingClientRect();
  patch(content, fresh);
  for (const box of content.querySelectorAll('[type=checkbox]')) box.checked = ticked.includes(box.value);
  // a day that is half typed has no value, and setting that would empty it
  for (const input of content.querySelectorAll(FIELDS)) {
    const value = typed.get(input.name) ?? input.value;
    if (value !== input.value && (!input.options || [...input.options].some(option => option.value === value))) input.value = value;
  }
  if (focused.isConnected) return;
  const successor = [...content.querySelectorAll('[id], a, button, input, select, summary')].filter(each => identity(each) === identity(focused))
    .sort((one, other) => Math.abs(one.getBoundingClientRect().top - top) - Math.abs(other.getBoundingClientRect().top - top))[0];
  successor?.focus({preventScroll: true});
  if (focused.type === 'text') successor?.setSelectionRange?.(focused.selectionStart, focused.selectionEnd);
}

// Tabs share the session, so a sign-in in another one changes in whose name these buttons act.
function name(encoded, roles) {
  const reader = decodeURIComponent(encoded?.replaceAll('+', ' ') ?? '');
  const corner = document.querySelector('.who');
  if (!reader || corner.textContent === `${reader} ${roles}`) return;
  corner.firstChild.textContent = `${reader} `;
  corner.querySelector('small').textContent = roles;
  document.querySelector('[data-sign-out]').textContent = reader === 'anonymous' ? 'Sign in' : 'Sign out';
  // a restart of the node ends the sign-in, and the dialog may have a change to repeat after the next
  if (reader !== 'anonymous' && corner.textContent !== pressedBy) dialog.close();
}

async function show() {
  if (showing || document.hidden) return;
  showing = true;
  firstUnanswered ??= Date.now();
  // what agents say of a running analysis is no event, so the page's tag does not tell of it
  const known = ++asked % 2 && content.querySelector('.figures article') ? '' : tag;
  let refusal;
  try {
    const answer = await fetch(slow ? '/console/new-model' : location.href, {
      headers: {Accept: 'text/html', 'Althing-Part': 'content', ...known && {'If-None-Match': known}}, signal: AbortSignal.timeout(PATIENCE),
    });
    name(answer.headers.get('Althing-Reader'), answer.headers.get('Althing-Reader-Roles'));
    if (answer.redirected) {
      if (!still()) { location.href = answer.url + location.hash; return; }
      refusal = 'your sign-in has ended. Sign in again in another tab';
      throw new Error(refusal);
    }
    if (answer.headers.get('Content-Type')?.startsWith('application/problem+json')) {
      refusal = (await answer.json()).detail;
      throw new Error(refusal);
    }
    if (answer.status !== 304) {
      const fresh = new DOMParser().parseFromString(await answer.text(), 'text/html').querySelector('#content > #cut-off')?.parentElement;
      if (!fresh) throw new Error(`status ${answer.status}`);
      if (still()) {
        patch(content.querySelector('#cut-off'), fresh.querySelector('#cut-off'));
        // after an admin's sign-in in another tab; the editor keeps its text
        if (fresh.querySelector('[data-proposes]') && !content.querySelector('[data-proposes]')) location.reload();
      } else {
        replace(fresh);
      }
      // a form is never replaced, so it need not be made again until something changes
      if (!still() || content.querySelector('form.form')) tag = answer.headers.get('ETag') ?? '';
    }
    answered = Date.now();
    if (!still()) renewed = answered;
    firstUnanswered = undefined;
    silence.hidden = true;
  } catch {
    const since = when(new Date(renewed));
    const words = refusal
      ? `This node has not renewed the page since ${since}, so what you see may be old. It says: `
      : firstUnanswered - answered > PATIENCE ? `This node does not answer. What you see is as of ${since}: open the console of another region.`
        : `This node has not answered since ${when(new Date(answered))}. What you see may be old: open the console of another region.`;
    // screen readers say each change, and a refusal may name a new time or request each second
    if ((silence.hidden || !silence.textContent.startsWith(words)) && Math.abs(Date.now() - answered) > 2 * PAUSE) {
      silence.replaceChildren(words + (refusal ?? ''), document.querySelector('footer .consoles')?.cloneNode(true) ?? '');
      silence.hidden = false;
    }
  } finally {
    showing = false;
    warnInDialog();
  }
}

// A dialog covers the bands, and keeps its old text when the node is back.
function warnInDialog() {
  const old = dialog.querySelector('#ask-old');
  const source = (silence.hidden ? content.querySelector('#cut-off') : silence).cloneNode(true);
  for (const part of source.querySelectorAll('.consoles, .since')) part.remove();
  const band = source.textContent.trim();
  if (band || !dialog.open) dialog.querySelector('#ask-consoles').hidden = !band;
  old.hidden = !band && (old.hidden || !dialog.open);
  const words = band || 'This dialog may describe an earlier state. Close it to see the present one.';
  // screen readers say each change
  if (old.textContent !== words) old.textContent = words;
}

localize(content);
if (slow) slow.hidden = false;
document.addEventListener('visibilitychange', show);
dialog.addEventListener('close', show);
setInterval(show, PAUSE);

// ---- buttons ----

// On a low screen, a refusal lies below the dialog's edge.
const fault = dialog.querySelector('#ask-fault');
new MutationObserver(() => { if (fault.textContent) fault.scrollIntoView({block: 'nearest'}); }).observe(fault, {childList: true});

const REFUSALS = {
  401: 'Your sign-in has ended. Sign in again in another tab and press the button once more, or cancel',
  412: 'The rollout has moved on since this page showed it. Cancel, and look again',
};
const DOUBLE_PRESS = 700;
let pressed;
let pressedBy;
let sent = {};
let shownEnds;
let endsInDialog;
// the page as the node last made it for the open dialog, behind which the shown one stands still
let lastPage;

const buttonIn = (page, {post, body}) => page?.querySelector(`[data-post="${post}"][data-body="${CSS.escape(body)}"]`)?.dataset;
const offersOf = button => JSON.parse(button?.offers ?? '{}');
// the version that the open dialog of an emergency rollback names, and the last one that it has named
let meant;
let lastMeant;

// What the dialog is to say and offer by now. Once the version that it has named is gone, the one in its place may well be good.
function outlook(button) {
  const [offers, shown] = [offersOf(button), lastMeant];
  return shown && (offers.stop || offers.means && offers.means !== shown) && !offers.served.includes(shown)
    ? {what: `${shown} is not served any more. If another version does harm, press "Roll back" beside it.`, offers: {...offers, means: undefined, stop: undefined, choose: !offers.stop}}
    : {what: button?.what, offers};
}

// The page may have stood still, behind another dialog or in a hidden tab. Other buttons check that when they are confirmed.
async function renewPreview({post, body}, request) {
  if (!post.endsWith('/stop') && !post.endsWith('/rollback')) return;
  const page = await pageNow(PATIENCE);
  if (!page?.querySelector('#ask') || sent !== request) return;
  lastPage = page;
  const {what: now, offers} = outlook(buttonIn(page, {post, body}));
  const what = dialog.querySelector('#ask-what');
  // another version than the reader has seen needs a question, which the confirmation asks
  if (offers.means && meant && offers.means !== meant) return;
  // a refusal gives way to a rollback of what may be somebody's fix, for which the typed reason was not meant
  if (offers.means && !meant) {
    dialog.querySelector('#ask-words').value = '';
    fault.textContent = `By now this takes back ${offers.means}. If that version does harm, say why`;
  }
  if (now !== what.textContent) offerVersions(offers);
  what.textContent = now ?? 'What is served has changed, and this button is no longer offered. Cancel, and look again.';
}

// whoever follows a refusal's advice in another tab comes back to a dialog that has no button to check again
document.addEventListener('visibilitychange', () => {
  if (!document.hidden && dialog.open && dialog.querySelector('#ask-ok').hidden) renewPreview(pressed.dataset, sent);
});

function ask(button, reason = '') {
  pressed = button;
  pressedBy = document.querySelector('.who').textContent;
  sent = {};
  lastPage = lastMeant = undefined;
  renewPreview(button.dataset, sent);
  dialog.querySelector('#ask-title').textContent = button.textContent;
  dialog.querySelector('#ask-what').textContent = button.dataset.what ?? '';
  dialog.querySelector('#ask-ok').textContent = button.textContent;
  dialog.querySelector('#ask-ok').className = button.className;
  lock(false);
  dialog.querySelector('#ask-cancel').textContent = 'Cancel';
  fault.textContent = '';
  const words = dialog.querySelector('#ask-words');
  words.value = reason;
  words.hidden = words.labels[0].hidden = !button.dataset.field;
  words.required = 'required' in button.dataset;
  offerRegions(button.dataset);
  offerOptions(button.dataset.options?.split(' ') ?? []);
  offerVersions(offersOf(button.dataset));
  shownEnds = endsInDialog = button.dataset.ends?.trim() ?? '';
  dialog.querySelector('#ask-subject').textContent = button.dataset.subject ?? subjectOf(button.dataset);
  warnInDialog();
  dialog.showModal();
  words.focus();
  // on a low screen the focus has scrolled the question away
  dialog.scrollTop = 0;
}

// The model and the version that a button acts on, as far as it has them.
function subjectOf({version: path, post, body}) {
  const [model, version] = [...content.querySelectorAll('h1 a')].map(link => link.textContent);
  const [, ownModel, ownVersion] = (path ?? post).match(/^\/v1\/models\/([^/]+)(?:\/versions\/([^/]+))?/) ?? [];
  return [model ?? ownModel, ownVersion ?? JSON.parse(body || '{}').version ?? version].filter(Boolean).join(' ');
}

const presentButtons = selector => [...(lastPage ?? content).querySelectorAll(selector)];
const servedButtons = () => presentButtons('td .stop[data-post$="/rollback"]:not([data-beyond])');

const quarantineButtons = version => presentButtons('td button[data-post$="/rollback"]:not(.stop)').filter(button => JSON.parse(button.dataset.body).version === version);

// Copies of the buttons that stop the model only in these regions; without regions, of the one for all.
function stopButtons(within) {
  return presentButtons('button[data-post$="/stop"]:enabled').filter(button => {
    const {regions} = JSON.parse(button.dataset.body);
    return within ? regions?.every(region => within.includes(region)) : !regions;
  }).map(button => Object.assign(button.cloneNode(true), {otherRegions: within?.filter(region => !JSON.parse(button.dataset.body).regions.includes(region))}));
}

// Other pages than the model's have no stop, and lead there.
function stopOffer(within) {
  const [buttons, href] = [stopButtons(within), `/console/models/${pressed.dataset.post.split('/')[3]}`];
  return buttons.length || location.pathname === href ? buttons : [Object.assign(document.createElement('a'), {href, textContent: "Open the model's page"})];
}

// Where the node would not choose a version, each one that may be meant is a click away. So is the stop where there is no way back.
function offerVersions({means, choose, quarantine, stop}) {
  meant = means;
  lastMeant = means ?? lastMeant;
  dialog.querySelector('#ask-versions').replaceChildren(...[...quarantineButtons(quarantine), ...choose ? servedButtons() : []]
    .map(button => Object.assign(button.cloneNode(), {textContent: `${button.textContent} ${JSON.parse(button.dataset.body).version}`})),
  ...stop ? stopOffer(stop.length ? stop : undefined) : []);
  const ok = dialog.querySelector('#ask-ok');
  ok.hidden = isEmergency(pressed.dataset) && !means;
  if (ok.hidden && [ok, document.body].includes(document.activeElement)) dialog.querySelector('#ask-cancel').focus();
}

// What is changed after the press would not be sent.
function lock(sending) {
  const ok = dialog.querySelector('#ask-ok');
  ok.disabled = dialog.querySelector('#ask-regions').disabled = dialog.querySelector('#ask-options').disabled = dialog.querySelector('#ask-words').readOnly = sending;
  // a disabled button loses the focus
  if (!sending && document.activeElement === document.body) ok.focus();
}

function offerRegions({regions, unserved}) {
  const choice = dialog.querySelector('#ask-regions');
  choice.hidden = !regions;
  choice.replaceChildren(choice.firstChild, ...(regions ? regions.split(' ') : []).map(value => {
    const label = document.createElement('label');
    label.append(Object.assign(document.createElement('input'), {type: 'checkbox', checked: true, value}),
      ` ${value}${unserved?.split(' ').includes(value) ? ' (does not serve this model now)' : ''}`);
    return label;
  }));
}

// Nothing is ticked when a dialog opens.
function offerOptions(names) {
  const boxes = [...dialog.querySelectorAll('#ask-options input')];
  for (const box of boxes) [box.checked, box.parentElement.hidden] = [false, !names.includes(box.value)];
  dialog.querySelector('#ask-options').hidden = boxes.every(box => box.parentElement.hidden);
}

// browsers have crypto.randomUUID only over HTTPS and on localhost
function newKey() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
}

// These checks need a quorum: a node that is cut off would miss the news.
// A version that was never rolled out can be archived, or be deleted and its name be given to other files.
async function unseenReplacement({dataset: {post, version, created, archived}}) {
  if (!created) return undefined;
  const now = await read(version);
  const shown = dialog.querySelector('#ask-what').textContent;
  const news = `By now ${now?.version} is the name of another version than this page showed.`;
  if (now?.createdAt && Date.parse(now.createdAt) !== Number(created) && !shown.includes(news)) return news;
  const unarchives = `By now ${now?.version} is archived, so this also takes it out of the archive.`;
  return post.endsWith('/stage') && now?.declaredStage === 'archived' && archived === undefined && !shown.includes(unarchives) ? unarchives : undefined;
}

// Since the page was made, a region may have stopped serving the model, and have nothing to compare a canary with, or have got somebody's fix.
async function unseenServing(button, body) {
  if (button.dataset.post !== '/v1/rollouts') return undefined;
  const {model, version, regions} = JSON.parse(body);
  const serving = await read(`/v1/models/${model}/serving`);
  if ([401, 404].includes(serving?.status)) return undefined;
  const stopped = serving?.items?.filter(target => !target.stable).map(target => target.region)
    .filter(region => regions.includes(region) && !button.dataset.unserved?.split(' ').includes(region));
  const shown = dialog.querySelector('#ask-what').textContent;
  const news = stopped ? `By now ${model} is not served in ${stopped.join(', ')}, so all users there get ${version} at once, without a canary.`
    : `This node does not say whether ${model} was stopped meanwhile; all users would then get ${version} at once.`;
  // a node that has answered that read is not behind
  const page = stopped && await pageNow(PATIENCE);
  const known = button.dataset.stables?.split(' ') ?? [];
  const arrived = page?.querySelector('[data-stables]')?.dataset.stables.split(' ').filter(pair => !known.includes(pair)).map(pair => pair.split('='))
    .filter(([region, stable]) => regions.includes(region) && stable !== version)
    .map(([region, stable]) => `By now ${region} serves ${stable}, and ${version} would replace it.`)
    ?? (stopped && !page ? [`This node does not say which version ${version} would replace by now.`] : []);
  return [...stopped?.length === 0 ? [] : [news], ...arrived].filter(sentence => !shown.includes(sentence)).join(' ');
}

// The page as the node makes it now; undefined without an answer in time.
async function pageNow(patience) {
  const page = await fetch(location.href, {cache: 'no-store', headers: {Accept: 'text/html'}, signal: AbortSignal.timeout(patience)})
    .then(answer => (answer.ok || answer.status === 404) && answer.text()).catch(() => '');
  return page ? new DOMParser().parseFromString(page, 'text/html') : undefined;
}

const buttonNow = async (selector, patience) => (await pageNow(patience))?.querySelector(selector)?.dataset;

// A freeze, or the monitoring or the watch of the rollout before, may have begun or ended since the page was made.
async function unseenEnd({dataset: {post}}, body) {
  if (post !== '/v1/rollouts' && JSON.parse(body).meaning !== 'approve') return undefined;
  const request = sent;
  const page = await pageNow(PATIENCE);
  const what = dialog.querySelector('#ask-what');
  const doubt = 'This node did not say whether a freeze, a monitoring or a watch has begun or ended meanwhile.';
  if (!page) return what.textContent.includes(doubt) ? undefined : doubt;
  const button = page.querySelector(`[data-post="${post}"]`)?.dataset;
  const ends = button?.ends?.trim() ?? '';
  if (!button || sent !== request || ends === shownEnds) return undefined;
  what.textContent = what.textContent.replace(endsInDialog, '');
  const added = ends.includes(shownEnds) && ends.replace(shownEnds, '').trim();
  endsInDialog = !shownEnds ? ends : added ? `${shownEnds} Also, by now: ${added}`
    : `A warning has changed. It was: “${shownEnds}” ${ends ? `It is now: ${ends}` : 'It is no longer given.'}`;
  shownEnds = ends;
  return endsInDialog;
}

const lossesOf = button => button?.losses ? button.losses.split(' ') : [];

// An abort may be urgent, so it asks again only if by now a region would be left with nothing or a bad version.
async function unseenLoss(button) {
  if (!button.dataset.post.endsWith('/abort')) return undefined;
  const request = sent;
  const now = await buttonNow(`[data-post="${button.dataset.post}"]`, 2000);
  const shown = lossesOf(request.shownAbort ?? button.dataset);
  if (lossesOf(now).every(loss => shown.includes(loss))) return undefined;
  request.shownAbort = now;
  return `By now: ${now.what}`;
}

const isEmergency = ({post, body}) => post.endsWith('/rollback') && !JSON.parse(body).version;

// The newest version may by now be another, such as somebody's fix. It is urgent, so it waits only a moment for the page.
// A node may be behind without knowing it, so the request always names a version that the reader has seen.
async function unseenVersion({dataset}) {
  if (!isEmergency(dataset)) return undefined;
  const [shown, request] = [meant, sent];
  const page = await pageNow(shown ? 1000 : PATIENCE);
  const fresh = buttonIn(page, dataset);
  if (fresh && sent === request) lastPage = page;
  const {what, offers} = outlook(fresh ?? buttonIn(lastPage, dataset) ?? dataset);
  request.offers = offers;
  if (offers.means) return offers.means === shown ? undefined : `By now this takes back ${offers.means}${shown ? `, not ${shown}` : ''}. ${what}`;
  if (shown) return fresh && !sent.unsettled ? `This has changed since you opened the dialog. ${what}` : undefined;
  return fresh ? what : `This node does not say which version is the newest. ${what}`;
}

// Pauses run out and windows open without a new revision of the rollout, and a person's word then holds for other regions.
async function unseenRegions({dataset: {post, body, required, seen}}) {
  if (!post.endsWith('/promote') && !JSON.parse(body).withoutEvidence) return undefined;
  const page = await pageNow(PATIENCE);
  // the node refuses another revision and an ended sign-in by itself
  if (page && !page.querySelector(`[data-seen="${seen}"]`)) return undefined;
  const same = `[data-post="${post}"][data-body="${CSS.escape(body)}"]${required === undefined ? ':not([data-required])' : '[data-required]'}`;
  const now = page?.querySelector(same)?.dataset.what;
  const shown = dialog.querySelector('#ask-what').textContent;
  const [told] = shown.split(' But by now ');
  if (now !== undefined) return [now, `By now: ${now}`].includes(told) ? undefined : `By now: ${now}`;
  const doubt = `${told} But by now ${page ? 'this button is no longer offered' : 'the node does not answer'}, so other regions may go on than were named.`;
  return shown === doubt ? undefined : doubt;
}

// The version may have failed again since the page was made.
async function unseenFailure({dataset: {post}}) {
  if (!post.endsWith('/lift-quarantine')) return undefined;
  const now = await read(post.replace(/\/[^/]+$/, ''));
  const doubt = 'This node does not say whether the version has failed again meanwhile.';
  if (!now?.version && ![401, 404].includes(now?.status)) return dialog.querySelector('#ask-what').textContent.includes(doubt) ? undefined : doubt;
  const words = text => text.replace(/\s+/g, ' ');
  return now?.quarantine && !words(dialog.querySelector('#ask-what').textContent).includes(words(`(${now.quarantine})`))
    ? `By now ${now.version} is quarantined for another reason (${now.quarantine}).` : undefined;
}

// one at a time, since each writes the same list
let verification = Promise.resolve();

// Leaving the page would drop a change that has not reached the node.
function staying(work) {
  const stay = leaving => leaving.preventDefault();
  const go = () => removeEventListener('beforeunload', stay);
  addEventListener('beforeunload', stay);
  addEventListener('signed-out', go, {once: true});
  return work.finally(go);
}

async function send() {
  const {field, post, seen, method = 'POST'} = pressed.dataset;
  const regions = pressed.dataset.regions && [...dialog.querySelectorAll('#ask-regions :checked')].map(box => box.value);
  const options = Object.fromEntries([...dialog.querySelectorAll('#ask-options :checked')].map(box => [box.value, true]));
  if (('required' in pressed.dataset || Object.keys(options).length) && !dialog.querySelector('#ask-words').value.trim()) { fault.textContent = 'Say why'; return; }
  // the node takes an empty list for all
  if (regions?.length === 0) { fault.textContent = 'Choose at least one region'; return; }
  const emergency = isEmergency(pressed.dataset);
  const unsure = emergency && (!silence.hidden || content.querySelector('#cut-off .band'));
  const version = emergency && meant;
  if (unsure && !version) { fault.textContent = "This node may not know the newest version. Open another region's console, or press a version's \"Roll back\""; return; }
  const body = JSON.stringify({...JSON.parse(pressed.dataset.body), ...version && {version}, ...regions && {regions}, ...options, ...field && {[field]: dialog.querySelector('#ask-words').value.trim()}});
  // the same again after no answer, or after one that does not know the outcome, is the same request, which takes effect once
  if (sent.body !== body) sent = {...sent, body, key: newKey()};
  const [request, button] = [sent, pressed];
  lock(true);
  fault.textContent = '';
  const starts = post === '/v1/rollouts';
  const news = (await staying(Promise.all([unseenReplacement, unseenServing, unseenEnd, unseenLoss, unseenVersion, unseenRegions, unseenFailure].map(check => check(pressed, body))))).filter(Boolean).join(' ');
  // nothing is sent yet, so Cancel still counts
  if ((starts || /\/(lift-quarantine|approve|promote|resume|stage)$/.test(post)) && (!dialog.open || sent !== request)) return;
  if (news) {
    if (sent !== request) {
      alert(`${post.endsWith('/abort') ? 'The abort was not sent, and the rollout goes on' : 'The rollback was not sent'}. ${news}`);
      return;
    }
    reopen();
    const what = dialog.querySelector('#ask-what');
    what.textContent = /\/(abort|rollback|promote|resume)$/.test(post) ? news : `${what.textContent} ${news}`.trim();
    offerVersions(request.offers ?? {});
    const doubt = !sent.unsettled ? '' : version ? 'Your earlier try may have taken effect; then "Cancel" does not undo it. '
      : 'Your earlier try may have taken effect and caused this; then "Cancel" does not undo it, and the same request changes nothing more. ';
    fault.textContent = doubt + (!emergency || meant ? `Cancel, or press again to ${starts ? 'roll it out' : 'do it'} all the same`
      : `Nothing was sent${doubt && ' now'}${dialog.querySelector('#ask-versions > *') ? '. Choose one of the buttons above, or cancel' : ''}`);
    // screen readers announce only the alert
    fault.prepend(Object.assign(document.createElement('span'), {className: 'visually-hidden', textContent: `${news} `}));
    lock(false);
    return;
  }
  const slow = setTimeout(() => { if (sent === request) fault.textContent = 'Sent; this node has not answered yet'; }, 3000);
  const answer = await staying(fetch(post, {
    method, headers: {'Content-Type': 'application/json', 'X-Requested-With': 'console', 'Idempotency-Key': request.key, 'If-Match': seen ? `"${seen}"` : '*'}, body, signal: AbortSignal.timeout(15_000),
  })).catch(() => undefined);
  clearTimeout(slow);
  if (sent === request) fault.textContent = '';
  // a proxy's login page comes with 200, too
  const said = await answer?.json().catch(() => undefined);
  const before = request.unsettled && rolledBackBefore(post, said, JSON.parse(body));
  const done = before || (answer?.ok && said);
  const outcome = before || (done && takenBack(post, said, JSON.parse(body), button));
  if (outcome && (before || request.unsettled === request.key)) {
    outcome.asked = outcome.asked.then(async doubts => doubts + await servedAfterRepeat(said.model ?? post.split('/')[3]));
  }
  if (done && !outcome && (sent !== request || !dialog.open)) {
    const late = `"${button.textContent}" was sent before you closed its dialog, and has taken effect.`;
    if (dialog.open) fault.append(` ${late}`); else alert(late);
  }
  // the dialog may belong to another button by now
  if (sent !== request) {
    if (!done) alert(`Your earlier "${button.textContent}": ${failure(answer, said, request.unsettled)}`);
    else if (outcome) await confirmed(outcome, request);
    return;
  }
  lock(false);
  // a refusal settles only the tries under its key, and 401 and 429 settle none
  if (done || (answer?.status >= 400 && answer.status < 500 && ![401, 429].includes(answer.status))) sent = {unsettled: sent.unsettled !== sent.key && sent.unsettled};
  if (!done) {
    reopen();
    fault.textContent = failure(answer, said, sent.unsettled);
    sent.unsettled ||= leavesOpen(answer, said) && sent.key;
    // the quarantine may have begun since the page was made
    if (said?.rule === 'quarantined' && (starts || JSON.parse(body).full)) {
      dialog.querySelector('#ask-options').hidden = dialog.querySelector('#ask-options [value=despiteQuarantine]').parentElement.hidden = false;
    }
    if (!answer || answer.status >= 500) dialog.querySelector('#ask-consoles').hidden = false;
    if (said?.rule === 'nothing-to-go-back-to') renewPreview(pressed.dataset, sent);
    if (emergency && said?.rule === 'rolled-back-already') {
      fault.append('. If another version does harm, cancel and press "Roll back" beside it');
      renewPreview(pressed.dataset, sent);
    }
  } else if (outcome) {
    await confirmed(outcome, sent);
  } else if (!starts && request.unsettled === request.key) {
    reopen();
    dialog.querySelector('#ask-what').textContent = 'Done, perhaps by your earlier try. Somebody may have changed it since, so look at the page.';
    leaveOnlyClose();
  } else {
    finish();
    if (starts) location.href = `/console/rollouts/${said.id}`; else await show();
  }
}

// Closing the dialog does not take the request back, so whoever did must still learn what came of it.
function reopen() {
  if (!dialog.open) dialog.showModal();
}

function finish() {
  dialog.close();
  document.querySelector('#live').textContent = `${pressed.textContent}: done`;
}

function leaveOnlyClose() {
  const close = dialog.querySelector('#ask-cancel');
  dialog.querySelector('#ask-ok').disabled = true;
  // screen readers say this with the button, since nothing else tells them of the new text
  close.setAttribute('aria-describedby', 'ask-what');
  close.textContent = 'Close';
  close.focus();
}

const followed = segments => segments ? ` These segments followed: ${segments.join(', ')}.` : '';

// What is to be said of a rollback, an abort or a stop; undefined for any other change.
function takenBack(post, said, wanted, button) {
  const chosen = !JSON.parse(button.dataset.body).version;
  const [, , , model, act] = post.split('/');
  const {version, regions, remaining, segments, scope, displaced = [], unchanged = regions} = said;
  const leaves = ({stable, canary, actual}) => [actual?.stable, actual?.canary].includes(version) && ![stable, canary?.version].includes(version);
  const concerned = target => regions.includes(target.region) || leaves(target);
  if (act === 'stop') {
    // the answer leaves out the regions that were told to stop before
    const stopped = target => wanted.regions?.includes(target.region) ?? true;
    const where = wanted.regions ? ` in ${wanted.regions.join(', ')}` : '';
    const kept = button.otherRegions?.length ? `This did not stop it in ${button.otherRegions.join(', ')}` : '';
    return {result: `The model is stopped${where}.${followed(segments)}`, kept, remaining: button.otherRegions, stays: segments || kept, asked: mayStillServe(model, undefined, stopped, segments)};
  }
  if (act === 'abort') {
    // the rollout's page names neither agents nor regions outside the rollout that have yet to leave its version
    const asked = begunIn(said.id).then(async (begun = scope) => {
      // a request for more regions that never began takes nothing back
      const kept = !begun.length && (await read(`/v1/models/${said.model}/serving`, AbortSignal.timeout(1000)))?.items?.some(target => target.stable === version);
      return mayStillServe(said.model, kept ? undefined : version, target => begun.includes(target.region) || leaves(target));
    });
    return {result: 'The rollout is aborted.', asked};
  }
  if (act !== 'rollback') return undefined;
  const kept = remaining.length ? `It is still served in ${remaining.join(', ')}, which has no other good version. Roll one out, or stop serving there` : '';
  // a version may have come back behind the dialog of its quarantine
  const moved = button.matches('.stop') ? '' : regions.filter(region => !unchanged.includes(region)).join(', ');
  const done = moved ? `quarantined, and rolled back in ${moved}, where it was served` : button.matches('.stop') ? `rolled back, and will not be served in ${regions.join(', ')}` : 'quarantined';
  const ended = displaced.map(other => ` This also ends the rollout of ${other.version} in ${other.regions.join(', ')}; if you still want it, roll it out again.`).join('');
  return {
    result: `${version} is ${done}.${followed(segments)}${ended}${chosen ? ' If another version does harm, close this and press "Roll back" beside it.' : ''}`,
    kept, remaining, stays: chosen || kept || segments || ended || moved, asked: mayStillServe(model, version, concerned, segments),
  };
}

// An unanswered try under another key, as with another reason, leaves the next one nothing to do.
function rolledBackBefore(post, said, {version, regions}) {
  if (said?.rule !== 'rolled-back-already' || !version || said.unquarantined) return undefined;
  return {result: `${version} is rolled back already.`, stays: true, asked: mayStillServe(post.split('/')[3], version, target => regions?.includes(target.region) ?? true)};
}

// A repeated request gets the answer of the first, whatever was rolled out since.
async function servedAfterRepeat(model) {
  const targets = (await read(`/v1/models/${model}/serving`))?.items
    ?.map(({region, stable, canary}) => `${region} ${[stable ?? 'nothing', canary?.version].filter(Boolean).join(' and ')}`);
  return `That may be the result of your earlier try. ${targets?.length ? `Regions are now to serve: ${targets.join(', ')}` : "The model's page shows what is served now"}. `;
}

// The regions that took a step of the rollout; undefined if the node does not say at once.
async function begunIn(rollout) {
  return (await read(`/v1/rollouts/${rollout}`, AbortSignal.timeout(1000)))?.parts?.filter(part => part.step >= 0).map(part => part.region);
}

// The page stands still behind the dialog, so the dialog names a version that the node chose, and regions that may still serve it.
async function confirmed({result, kept = '', remaining, stays, asked}, request) {
  const what = dialog.querySelector('#ask-what');
  const told = sent === request;
  if (told) {
    if (stays) reopen();
    what.textContent = `${result} Waiting for the regions to confirm.`;
    fault.textContent = kept;
    dialog.querySelector('#ask-versions').replaceChildren(...kept ? stopOffer(remaining) : []);
    leaveOnlyClose();
  }
  const doubts = await asked;
  if (sent !== request) {
    if (doubts || (stays && !told)) alert(`${result} ${doubts}${kept}`);
    return;
  }
  what.textContent = result;
  if (doubts) {
    reopen();
    fault.textContent = doubts + kept;
  } else if (!stays) {
    finish();
    await show();
  }
}

// Names the regions of the awaited targets that do not confirm in time, silent agents, and the version's aliases; empty if there are none.
async function mayStillServe(model, version, awaited, segments = []) {
  const [pointing, what] = version ? [[aliases(model, version), mlflowStage(model, version)], version] : [[], model];
  const each = await Promise.all([unconfirmed(model, awaited),
    ...segments.map(async segment => (await unconfirmed(segment, () => true))?.map(region => `${region} for ${segment}`))]);
  const late = each.every(Boolean) && each.flat();
  const serving = late
    ? (late.length ? `Not confirmed yet by ${late.join(', ')}, where users may still get ${what}. The overview tells more. ` : '') + await silentAgents(what)
    : `The regions' confirmations could not be read, so users may still get ${what}. Look at the model's page. `;
  return serving + (await Promise.all(pointing)).join('');
}

// Gateways follow no alias, but a program that loads by one goes on getting the version.
async function aliases(model, version) {
  const all = await read(`/v1/models/${model}/aliases?pageSize=1000&consistency=local`);
  if (!all?.items) return `This node does not say whether an alias points to ${version}. To check: althing alias list ${model}. `;
  const pointing = all.items.filter(alias => alias.version === version);
  const governed = pointing.length && (await read(`/v1/models/${model}/tags/althing.governed-alias?consistency=local`))?.value;
  return pointing.map(({name}) => `The alias ${name} still points to ${version}. ` + (name === governed
    ? 'It moves when another version is rolled out. ' : `If programs load by it: althing alias set ${model} ${name} VERSION. `)).join('');
}

async function mlflowStage(model, version) {
  const found = await read(`/v1/models/${model}/versions/${version}?consistency=local`);
  return found?.declaredStage === 'production' ? `${version} still has MLflow's stage Production. If programs load by it, change the stage with an MLflow client. ` : '';
}

// Undefined if the node gives no JSON in time.
function read(path, signal = AbortSignal.timeout(PATIENCE)) {
  return fetch(path, {headers: {'X-Requested-With': 'console'}, signal}).then(answer => answer.json()).catch(() => undefined);
}

// A region confirms without its silent agents. One of them may have the version even if its region left that long ago.
async function silentAgents(version) {
  const regions = await read('/v1/regions?consistency=local');
  if (!regions?.items) return `This node does not say whether an agent is silent and may still serve ${version}. Look at the overview. `;
  return regions.items.flatMap(({region, agents}) => agents.members.filter(member => member.silent)
    .map(({report}) => `Agent ${report.name} of ${region} is silent, and may still serve ${version}: start it, or take it out of the load balancer. `)).join('');
}

// The regions that have not confirmed an awaited target in time; undefined if the node does not say.
async function unconfirmed(model, awaited) {
  const signal = AbortSignal.timeout(PATIENCE);
  let late;
  while (!signal.aborted) {
    const serving = await read(`/v1/models/${model}/serving`, signal);
    late = serving?.items?.filter(target => awaited(target) && !target.confirmed).map(target => target.region) ?? late;
    if (late?.length === 0) break;
    await new Promise(resolve => setTimeout(resolve, PAUSE / 2));
  }
  return late;
}

// Of the server errors, only the node's own 503 and 507 promise that nothing was changed.
function leavesOpen(answer, said) {
  if (said?.rule === 'removed-since') return false;
  return !answer || answer.ok || (answer.status >= 500 && !(said?.detail && [503, 507].includes(answer.status)));
}

// A refusal speaks for its own try only, not for an unsettled one before it.
function failure(answer, said, unsettled) {
  if (said?.rule === 'removed-since') return said.detail;
  if (answer?.ok) return 'The answer is not one of this node, so this may not have been done. If a proxy wants you to sign in, do so in another tab; then press the button once more';
  const doubt = 'may have taken effect, or may still take effect, even if you cancel';
  if (leavesOpen(answer, said)) {
    const cause = !answer ? 'This node does not answer' : answer.status === 504 ? 'No result came in time' : said?.detail ?? `The node answers ${answer.status}`;
    return `${cause}. The change ${doubt}. Press the button once more, or open the console of another region`;
  }
  const detail = said?.detail?.replace(/[\d-]{10}T[\d:.]+Z/g, time => Date.parse(time) ? when(new Date(time)) : time);
  const words = REFUSALS[answer.status] ?? detail ?? `The node answers ${answer.status}`;
  if (said?.rule === 'not-awaiting-approval' && !unsettled) return `It is too late to approve or reject: ${words}. If users have the version, only an operator can take it back`;
  const advice = answer.status >= 500 ? '. If it cannot wait, open the console of another region' : '';
  return (unsettled ? `Your earlier try ${doubt}. This one was refused: ` : '') + words + advice;
}

async function signOut(button) {
  if (button.textContent === 'Sign in') { location.href = `/console/signin?next=${encodeURIComponent(location.pathname + location.search)}`; return; }
  // the browser's own question would come after the sign-in has ended
  if (!dispatchEvent(new Event('beforeunload', {cancelable: true})) && !confirm('Sign out, and lose what you have not sent?')) return;
  content.dataset.still = 'yes';
  // behind a proxy that changes Host, only the type tells the node that its own page asks
  const answer = await fetch('/console/signout', {
    method: 'POST', headers: {'Content-Type': 'application/json'}, signal: AbortSignal.timeout(PATIENCE),
  }).catch(() => undefined);
  if (answer?.ok && answer.url.endsWith('/console/signin')) { dispatchEvent(new Event('signed-out')); location.href = '/console/signin'; return; }
  delete content.dataset.still;
  button.textContent = 'Sign out failed; try again';
}

// the dialog opens under the pointer, where the second click of a double click would change one of its choices
let clickBeganInDialog = false;
document.addEventListener('click', event => {
  if (event.detail === 1) clickBeganInDialog = dialog.contains(event.target);
  if (event.detail > 1 && !clickBeganInDialog && dialog.contains(event.target)) event.preventDefault();
}, {capture: true});

document.addEventListener('click', async event => {
  const button = event.target.closest('button');
  const offered = dialog.contains(button);
  if (button?.dataset.post && !(offered && event.detail > 1)) {
    // a stop is an outage, so it takes over no reason that was typed for a rollback
    ask(button, offered && button.dataset.post.endsWith('/rollback') ? dialog.querySelector('#ask-words').value : '');
  }
  // the first click of a double click may have raised a question that nobody has read yet
  if (button?.id === 'ask-ok' && event.detail > 1) event.preventDefault();
  if (button?.id === 'ask-cancel' && event.detail < 2) dialog.close();
  if (button && 'signOut' in button.dataset) signOut(button);
  // the same page in another region
  const other = event.target.closest('.consoles a');
  if (other) Object.assign(other, {pathname: location.pathname, search: location.search});
  if (button?.form?.id === 'compare') {
    const models = new FormData(button.form).getAll('v').map(version => version.split('/')[0]);
    button.setCustomValidity(models.length === 2 && models[0] === models[1] ? '' : 'Tick two versions of one model');
  }
  if (button?.dataset.verify) {
    content.dataset.still = 'yes';
    const steps = document.querySelector('#verification');
    verification = verification.catch(() => {}).then(() => import(button.dataset.program)).then(
      program => program.verify(Number(button.dataset.verify), steps),
      () => steps.replaceChildren(Object.assign(document.createElement('li'),
        { textContent: 'Not verified: the node does not answer. Reload the page when it is back.' })));
  }
});
// a key that is held or pressed twice would answer a question that nobody has read yet
let enteredAt = -Infinity;
document.addEventListener('keydown', event => {
  const enter = event.key === 'Enter' || (event.key === ' ' && event.target.matches('button'));
  if (enter && (event.repeat || event.timeStamp - enteredAt < DOUBLE_PRESS) && event.target.matches(':is(dialog, form.form) :not(textarea)')) event.preventDefault();
  if (!event.repeat) enteredAt = enter ? event.timeStamp : -Infinity;
});
dialog.querySelector('#ask-words').addEventListener('input', ({target: {value, maxLength}}) => {
  if (value.length >= maxLength) fault.textContent = `A reason ends after ${maxLength} characters; the rest is left out`;
});
dialog.querySelector('form').addEventListener('submit', event => { event.preventDefault(); send(); });
