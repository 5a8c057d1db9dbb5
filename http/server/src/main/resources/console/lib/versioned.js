// Writes to users, roles and quotas that never overwrite a change which the user has not seen.
import { write } from './api.js';

/** @param revision of the object as it was shown; undefined creates the object. @param what such as 'The user ann' */
export async function writeVersion(method, path, { what, revision, params, body, headers }) {
  try {
    return await write(method, path, { params, body, headers: { ...headers, ...(revision ? { 'If-Match': `"${revision}"` } : { 'If-None-Match': '*' }) } });
  } catch (problem) {
    if (problem.status === 412) problem.message = revision ? `${what} was changed by somebody else. Cancel to see the current state.` : `${what} already exists.`;
    throw problem;
  }
}
