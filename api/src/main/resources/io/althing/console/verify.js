// Verifies one audit entry in the browser: RFC 6962 hashes, C2SP tlog-proof, signed-note, tlog-cosignature and tlog-policy.
const bytesOf = text => Uint8Array.from(atob(text), c => c.charCodeAt(0));
const base64 = bytes => btoa(String.fromCharCode(...bytes));
const joined = (...parts) => Uint8Array.from(parts.flatMap(part => [...part]));
const sha = async bytes => new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
const text = async path => {
  const answer = await fetch(path, {headers: {'X-Requested-With': 'console'}, signal: AbortSignal.timeout(15_000)})
    .catch(() => { throw new Error('the node does not answer. Try again, or open the console of another region'); });
  if (!answer.ok) throw new Error((await answer.json().catch(() => ({}))).detail ?? `${path} answers ${answer.status}`);
  return answer.text();
};

// RFC 9162, section 2.1.3.2
async function rootOf(leaf, index, size, path) {
  let [fn, sn, hash] = [index, size - 1, leaf];
  for (const node of path) {
    if (sn === 0) throw new Error('the path is too long');
    if (fn % 2 === 1 || fn === sn) {
      hash = await sha(joined([1], node, hash));
      while (fn % 2 === 0 && fn !== 0) { fn = Math.floor(fn / 2); sn = Math.floor(sn / 2); }
    } else {
      hash = await sha(joined([1], hash, node));
    }
    fn = Math.floor(fn / 2);
    sn = Math.floor(sn / 2);
  }
  if (sn !== 0) throw new Error('the path is too short');
  return hash;
}

function keysOf(policy) {
  return policy.split('\n').map(line => line.trim().split(/\s+/)).filter(([kind]) => kind === 'log' || kind === 'witness').map(words => {
    const vkey = words.find(word => word.split('+').length >= 3);
    const [name, id, key] = vkey.split(/\+(?=[0-9a-f]{8}\+)|(?<=\+[0-9a-f]{8})\+/);
    const raw = bytesOf(key);
    return {log: words[0] === 'log', vkey, name, id, type: raw[0], raw: raw.slice(1)};
  });
}

/** Whether the policy's quorum is among those who signed, given by their keys. */
export function suffices(policy, vkeys) {
  const agrees = new Map([['none', true]]);
  for (const [kind, name, first, ...members] of policy.split('\n').map(line => line.trim().split(/\s+/))) {
    if (kind === 'witness') agrees.set(name, vkeys.includes(first));
    if (kind === 'group') agrees.set(name, members.filter(member => agrees.get(member)).length >= ({any: 1, all: members.length}[first] ?? Number(first)));
    if (kind === 'quorum') return agrees.get(name) === true;
  }
  return false;
}

async function signers(note, signatures, keys) {
  const good = [];
  for (const line of signatures) {
    const [, name, encoded] = line.split(' ');
    const bytes = bytesOf(encoded);
    const id = [...bytes.slice(0, 4)].map(byte => byte.toString(16).padStart(2, '0')).join('');
    const key = keys.find(one => one.name === name && one.id === id);
    if (!key || (key.type !== 1 && key.type !== 4)) continue;
    let message = new TextEncoder().encode(note);
    let signature = bytes.slice(4);
    if (key.type === 4) {
      const time = new DataView(signature.buffer, signature.byteOffset).getBigUint64(0);
      message = new TextEncoder().encode(`cosignature/v1\ntime ${time}\n${note}`);
      signature = signature.slice(8);
    }
    const imported = await crypto.subtle.importKey('raw', key.raw, 'Ed25519', false, ['verify']);
    if (await crypto.subtle.verify('Ed25519', imported, signature, message)) good.push(key);
  }
  return good;
}

export async function verify(index, list) {
  list.replaceChildren();
  const say = (words, kind) => { const item = document.createElement('li'); item.textContent = words; item.className = kind ?? ''; list.append(item); };
  try {
    if (!crypto.subtle) throw new Error(`browsers check signatures only over HTTPS and on localhost. Use: althing audit prove ${index}`);
    const found = JSON.parse(await text(`/v1/audit/entries?from=${index}&limit=1&consistency=local`)).items[0];
    const leaf = await sha(joined([0], bytesOf(found.bytes)));
    say(`SHA-256 of the entry: ${base64(leaf)}`);
    const proof = await text(`/audit/proof/${index}`);
    const [head, ...rest] = proof.split('\n\n');
    const lines = head.split('\n');
    const start = lines.findIndex(line => line.startsWith('index '));
    if (Number(lines[start].slice(6)) !== index) throw new Error('the proof is of another entry');
    const path = lines.slice(start + 1).filter(line => line).map(bytesOf);
    const note = `${rest[0]}\n`;
    const [origin, size, root] = rest[0].split('\n');
    const computed = base64(await rootOf(leaf, index, Number(size), path));
    say(`With ${path.length} neighbouring hashes this gives the root of a log of ${size} entries: ${computed}`);
    if (computed !== root) throw new Error(`but the regions signed for ${root}`);
    say(`It is the root that is signed for ${origin}.`);
    const policy = await text('/audit/policy');
    const good = await signers(note, rest[1].split('\n').filter(line => line.startsWith('\u2014 ')), keysOf(policy));
    const cosigners = good.filter(key => !key.log).map(key => key.name);
    if (!good.some(key => key.log)) throw new Error('the log itself has not signed');
    say(`Signed by the log and by ${cosigners.join(', ') || 'no region'}.`);
    if (!suffices(policy, good.map(key => key.vkey))) throw new Error('these are fewer regions than the policy asks for');
    say('Verified: the entry is in the log, unchanged.', 'good');
  } catch (fault) {
    say(fault.name === 'NotSupportedError' ? `Not checked: this browser is too old for these signatures. Use: althing audit prove ${index}` : `Not verified: ${fault.message}`, 'bad');
  }
}
