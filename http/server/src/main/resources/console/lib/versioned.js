// Writes to users, roles and quotas that never overwrite a change which the user has not seen.
import { write } from './api.js';
import { allowing, insisting } from './doubts.js';

/** @param revision of the object as it was shown; undefined creates the object. @param what such as 'The user ann' */
export async function writeVersion(method, path, { what, revision, body, headers }) {
  const condition = revision ? { 'If-Match': `"${revision}"` } : { 'If-None-Match': '*' };
  try {
    return await insisting((kinds) => write(method, path, { params: allowing(kinds), body, headers: { ...headers, ...condition } }));
  } catch (problem) {
    if (problem.status === 412) problem.message = revision ? `${what} was changed by somebody else. Cancel to see the current state.` : `${what} already exists.`;
    throw problem;
  }
}
