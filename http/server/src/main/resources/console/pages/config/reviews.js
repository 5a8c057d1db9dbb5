// Changes that wait for the approval of another user.
import { at, fetchRaw, get } from '../../lib/api.js';
import { readApprovable } from '../../lib/approvals.js';
import { fill, h, refill } from '../../lib/dom.js';
import { count, moment } from '../../lib/format.js';
import { button, empty, failure, loading, panel, table } from '../../lib/parts.js';
import { keepFresh } from '../../lib/refresh.js';
import { deliveryText, reviewButtons, reviewPreview } from '../changes/decisions.js';
import { kindOf, stateBadge } from '../services/parts.js';
import { changesIn, changeTable, longTable, schemaTable, subjectText } from './cells.js';
import { untriedInReview } from './targets.js';

const REVIEWS = '/v1/config-reviews';
const ROLLOUT_ENDINGS = {
  running: 'is still running', paused: 'is paused', finished: 'has finished',
  stopped: 'has stopped, so the change was reverted', aborted: 'was aborted, so the change was reverted',
};

export function reviews({ place, params, signal, go }) {
  const chosen = h('div.parts', { hidden: true });
  const lists = h('div.parts', loading('reviews'));
  fill(place, h('div.parts', chosen, lists));
  let drawnLists = '';
  let drawnReview = '';
  /** The review that is shown if the address names none. A newer review must not replace it while the user is reading. */
  let first;
  const chosenId = () => params.get('review') ?? first;

  const load = keepFresh({
    what: 'reviews', signal, millis: 2000, place: lists, region: place,
    async refresh() {
      const [{ items }, approvable] = await Promise.all([get(REVIEWS, {}, signal), readApprovable(signal)]);
      first ??= (approvable[0] ?? items.find(({ state }) => state === 'open'))?.id;
      const text = JSON.stringify([items, approvable]);
      if (text !== drawnLists) refill(lists, reviewLists(items, approvable, go));
      drawnLists = text;
      const id = chosenId();
      chosen.hidden = !id;
      if (id) await show(id, JSON.stringify(items.find((item) => item.id === id) ?? id));
    },
  });

  /** The values can be large, so they are fetched again only when the review's summary changes. */
  async function show(id, summary) {
    if (summary === drawnReview) return;
    try {
      const json = await (await fetchRaw(at(REVIEWS, id), { signal })).text();
      const changes = ['open', 'outdated'].includes(JSON.parse(json).state) ? h('div', h('div.content.plan', await reviewPreview(json))) : [changesOf(json), schemaTable(json)];
      if (id !== chosenId()) return;
      refill(chosen, details(json, changes));
      drawnReview = summary;
    } catch (problem) {
      drawnReview = '';
      if (!signal.aborted) refill(chosen, failure(problem));
    }
  }

  function details(json, changes) {
    const review = JSON.parse(json);
    return h('section.panel.rollout', { 'aria-label': `Review ${review.id}` },
      h('div',
        h('header', h('h2', `Review ${review.id}`), stateBadge(review), h('div.actions', reviewButtons(review, load))),
        h('div.content',
          h('p.soft', 'Requested ', h('time', { datetime: review.at }, moment(review.at)), ' by ', h('strong', review.author), review.comment && `: ${review.comment}`),
          h('p', { class: `notice ${kindOf(review)}` }, h('span', review.approved_by.length > 0 && `Approved by ${review.approved_by.join(', ')}. `, status(review))),
          h('p', deliveryText(review)),
          untriedInReview(review))),
      changes);
  }

  return (next) => { params = next; load(); };
}

function status(review) {
  switch (review.state) {
    case 'open': return review.reason ?? [
      `The change still needs ${count(review.approvals_missing, 'approval')}${review.approver_roles.length ? ` from a user with the role ${review.approver_roles.join(' or ')}` : ''}.`,
      !review.may_approve && ' You cannot approve it: an approver needs permission to make the change, must not be its author, and can approve only once.'];
    case 'outdated': return review.reason;
    case 'rejected': return ['Rejected', review.rejected_by && ` by ${review.rejected_by}`, review.reason ? `: ${review.reason}` : '.'];
    case 'applied': return review.rollout
      ? ['The approval started ', h('a', { href: `config?view=rollouts&rollout=${review.rollout}` }, `roll-out ${review.rollout}`),
        review.rollout_state && `, which ${ROLLOUT_ENDINGS[review.rollout_state]}`, '.']
      : `The change was published as revision ${review.revision}.`;
    default: return 'The nodes are validating the change.';
  }
}

function changesOf(json) {
  const changes = changesIn(json, 'current');
  if (changes) return changes.length > 0 && changeTable(changes);
  // A closed review keeps only its paths.
  const paths = JSON.parse(json).changes;
  return paths ? longTable('Changes', [{ name: 'Path', kind: 'mono', cell: ({ path }) => path }], paths)
    : h('p.content.soft', 'To see the values, you need the permission “read config” on all paths of the review.');
}

function reviewLists(items, approvable, go) {
  if (!items.length) return empty('No reviews yet', 'A change to a protected environment waits here until another user approves it.');
  const others = items.filter(({ id }) => !approvable.some((review) => review.id === id));
  return [
    approvable.length > 0 && panel('Waiting for your approval', reviewTable('Reviews to approve', approvable, go)),
    others.length > 0 && panel(approvable.length ? 'Other reviews' : 'All reviews', reviewTable('Reviews', others, go))];
}

function reviewTable(label, items, go) {
  return table(label, [
    { name: 'ID', kind: 'narrow', cell: ({ id }) => button(id, () => go({ review: id }), { kind: 'link', 'aria-label': `Show review ${id}` }) },
    { name: 'Paths', kind: 'mono wide', cell: subjectText },
    { name: 'State', cell: (review) => [stateBadge(review), review.approved_by.length > 0 && h('div.soft', `Approved by ${review.approved_by.join(', ')}`)] },
    { name: 'Requested', kind: 'wide', cell: ({ author, at: time }) => [author, h('div.soft', h('time', { datetime: time }, moment(time)))] },
    { name: 'Comment', kind: 'wide', cell: ({ comment }) => comment },
  ], items);
}
