// The sign-in page.
const form = document.querySelector('#sign-in');

// A link to a vote or to a page's content keeps its # on the way here.
const place = () => /^#(vote-|content$)/.test(location.hash) ? location.hash : '';

async function signIn(token, quietly) {
  // a header cannot hold these, so fetch would fail as if the node were away
  if (/[^\0-\xff]/.test(token)) {
    document.querySelector('#sign-in-fault').textContent = 'This has a character that no token has, perhaps a curly quote or an invisible one. Copy the token again';
    return;
  }
  const answer = await fetch('/console/signin', {method: 'POST', headers: {Authorization: `Bearer ${token}`}, signal: AbortSignal.timeout(15_000)}).catch(() => undefined);
  if (answer?.ok) location.replace(form.dataset.next + place());
  else if (!quietly) document.querySelector('#sign-in-fault').textContent = await answer?.text() ?? 'This node does not answer; try again, or in the console of another region';
}

form.addEventListener('submit', event => { event.preventDefault(); signIn(document.querySelector('#token').value.trim()); });
const likeSection = () => location.search && /^#[a-z-]{1,20}$/.test(location.hash);
// `althing up` prints an address with a token behind the #, which browsers keep to themselves
const byAddress = () => location.hash.length > 1 && !place() && signIn(location.hash.slice(1), likeSection());
window.addEventListener('hashchange', byAddress);
byAddress();

// Somebody may have signed in by now, in another tab.
async function goOnIfSignedIn() {
  if (document.hidden || !location.search || (location.hash.length > 1 && !place())) return;
  const answer = await fetch(form.dataset.next, {redirect: 'manual'}).catch(() => undefined);
  if ((answer?.headers.get('Althing-Reader') ?? 'anonymous') !== 'anonymous') location.replace(form.dataset.next + place());
}

document.addEventListener('visibilitychange', goOnIfSignedIn);
window.addEventListener('focus', goOnIfSignedIn);
goOnIfSignedIn();
