// Loads the modules that the console needs only later. Some browsers remember a failed import until the document is loaded again, so an
// import is attempted only while the node responds.
import { fetchRaw, Problem } from './api.js';

const loaded = new Set();
let wasInterrupted = false;

/** @param name identifies the module. @param load calls import(). @throws Problem */
export async function loadModule(name, load) {
  if (!loaded.has(name)) await requireNode();
  try {
    const module = await load();
    loaded.add(name);
    return module;
  } catch (failure) {
    if (wasInterrupted) location.reload();
    await requireNode().catch((problem) => {
      wasInterrupted = true;
      throw problem;
    });
    throw new Problem({ status: 404, title: 'This part of the console could not be loaded', detail: `Reload the page. ${failure.message}` });
  }
}

/** A refusal is also a response, for example from a proxy that forwards only some paths. */
function requireNode() {
  return fetchRaw('/livez').catch((problem) => {
    if (problem.isOutage) throw problem;
  });
}
