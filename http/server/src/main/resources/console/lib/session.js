// The user's token, which all tabs of the console share.
//
// The token is only in each tab's sessionStorage, so the browser forgets it with the last tab. A tab without one asks the others over a
// BroadcastChannel. A frozen or discarded tab can miss messages, so localStorage holds the random id of the current sign-in, which is no
// secret. A tab's token counts only while its id is the current one, and that is checked before every request.
//
// A page acts for one user from its first request on. When that user is no longer the one who is signed in, the page sends nothing more,
// not even a request that was waiting for the sign-in, and is loaded again.

const TOKEN = 'parley.token';
/** { signIn, user }, and { id, at } of a token that the console obtained itself. */
const DETAILS = 'parley.obtained';
/** Has the path in it, because a proxy may serve several clusters at one origin. */
const CURRENT = `parley.signed-in:${new URL('../..', import.meta.url).pathname}`;
const ANSWER_MILLIS = 500;
const ASK_AGAIN_MILLIS = 1000;

const channel = new BroadcastChannel(CURRENT);
const changes = new EventTarget();
/** The latest sign-in that another tab has sent. It can arrive before this tab sees its id in localStorage. */
let offered = null;
let question = { signIn: null, answered: null };
/** Null until the first request, and empty if that had no token. */
let actingAs = null;
let isLeaving = false;

const stored = () => ({ ...JSON.parse(sessionStorage.getItem(DETAILS)), token: sessionStorage.getItem(TOKEN) });
const isCurrent = (candidate) => Boolean(candidate?.token) && candidate.signIn === localStorage.getItem(CURRENT);
const own = () => [stored()].find(isCurrent);
const identity = () => own()?.user ?? own()?.token ?? '';

function store({ token, ...details }) {
  sessionStorage.setItem(TOKEN, token);
  sessionStorage.setItem(DETAILS, JSON.stringify(details));
}

function forget() {
  [TOKEN, DETAILS].forEach((name) => sessionStorage.removeItem(name));
}

function offer() {
  if (own()) channel.postMessage(own());
}

function adoptOffer() {
  if (own() || !isCurrent(offered)) return;
  store(offered);
  changes.dispatchEvent(new Event('adopted'));
}

/** Waits for an answer only once for each sign-in, because the tabs that have its token may be frozen or closed. */
function askOtherTabs() {
  const signIn = localStorage.getItem(CURRENT);
  if (signIn && signIn !== question.signIn) {
    channel.postMessage('ask');
    question = { signIn, answered: new Promise((done) => { session.onAdopted(done); setTimeout(done, ANSWER_MILLIS); }) };
  }
  return question.answered;
}

/** Catches up with the other tabs. Never returns if the page has to be loaded again. */
async function synchronize() {
  adoptOffer();
  if (!own()) {
    forget();
    await askOtherTabs();
  }
  if (!isLeaving && actingAs !== null && actingAs !== identity()) session.reload();
  if (isLeaving) await new Promise(() => {});
}

export const session = {
  synchronize,
  get token() { return own()?.token ?? ''; },
  /** The { id, at } of the token, unless it was pasted. */
  get obtained() { return own()?.id ? { id: own().id, at: own().at } : null; },

  /** The token for a request, or an empty text. */
  async authorize() {
    await synchronize();
    actingAs ??= identity();
    return session.token;
  },

  /** Signs all tabs in. @param id is absent for a pasted token */
  begin({ token, user, id }) {
    const signIn = crypto.getRandomValues(new Uint32Array(4)).join('-');
    store({ token, user, id, at: Date.now(), signIn });
    localStorage.setItem(CURRENT, signIn);
    offer();
  },

  /** Signs all tabs out. The caller must `reload` this one. */
  end() {
    isLeaving = true;
    forget();
    localStorage.removeItem(CURRENT);
  },

  reload() {
    isLeaving = true;
    document.body.hidden = true;
    location.reload();
  },

  /** Calls the listener when this tab has taken over the sign-in of another. */
  onAdopted(listener, signal) { changes.addEventListener('adopted', listener, { signal }); },
};

channel.addEventListener('message', ({ data }) => {
  if (data === 'ask') {
    offer();
  } else {
    offered = data;
    adoptOffer();
  }
});
// A tab that was frozen or discarded can answer later.
setInterval(() => !own() && localStorage.getItem(CURRENT) && channel.postMessage('ask'), ASK_AGAIN_MILLIS);
addEventListener('storage', ({ key }) => (key === CURRENT || key === null) && synchronize());
// A page must not be able to stay open for a user who has left, even if it has unsaved input.
addEventListener('beforeunload', (event) => isLeaving && event.stopImmediatePropagation(), { capture: true });
