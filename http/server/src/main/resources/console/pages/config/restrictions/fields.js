// The part of a form that asks what a protection or a freeze covers. Each function returns { node, value() }, with scopes as the value.
import { get } from '../../../lib/api.js';
import { h } from '../../../lib/dom.js';
import { field } from '../../../lib/parts.js';
import { scopeName } from './scope.js';

const ENVIRONMENT_HINT = 'Includes the base and shared values that it inherits.';
const PREFIX_HINT = 'Inherited values outside this prefix can still change.';

export const namesIn = (text) => [...new Set(text.split(',').map((name) => name.trim()).filter(Boolean))];

/** A choice among a few scopes, of which the first is selected. */
export function scopeChoice(scopes) {
  const radios = scopes.map((_, index) => h('input', { type: 'radio', name: 'scope', checked: index === 0 }));
  return {
    node: h('fieldset.scopes', h('legend', 'Applies to'), scopes.map((scope, index) => h('label.tick', radios[index],
      h('span', scope.prefix ? `Only ${scope.prefix}` : scopeName(scope), scope.prefix !== '' && h('small.soft', scope.profile ? ENVIRONMENT_HINT : PREFIX_HINT))))),
    value: () => scopes.filter((_, index) => radios[index].checked),
  };
}

/** Any scope. */
export async function scopeInput(isAllowed) {
  const { items: layers } = await get('/v1/config-overview');
  const kind = h('select', { onchange: update }, h('option', { value: 'profile' }, 'An environment of every service'),
    h('option', { value: 'prefix' }, 'The paths with a prefix'), isAllowed({ prefix: '' }) && h('option', { value: 'all' }, 'The whole configuration'));
  const environments = h('input.mono', { spellcheck: 'false', placeholder: 'prod', pattern: '.*[^\\s,].*' });
  const prefix = h('input.mono', { spellcheck: 'false', placeholder: 'orders/prod/', pattern: '.*\\S.*' });
  const fields = {
    profile: field('Environment', environments, `${ENVIRONMENT_HINT} Separate several names with commas.`),
    prefix: field('Prefix', prefix, PREFIX_HINT),
  };

  function scopes() {
    if (kind.value === 'profile') return namesIn(environments.value).map((profile) => ({ profile }));
    return [{ prefix: kind.value === 'all' ? '' : prefix.value.trim() }];
  }

  function update() {
    for (const [name, node] of Object.entries(fields)) {
      node.hidden = kind.value !== name;
      Object.assign(node.querySelector('input'), { required: !node.hidden, disabled: node.hidden });
    }
  }

  if (!layers.some(({ profile }) => isAllowed({ profile }))) kind.value = 'prefix';
  update();
  return {
    node: [field('Applies to', kind), Object.values(fields)],
    value() {
      const denied = scopes().find((scope) => !isAllowed(scope));
      if (denied) throw new Error(`You need the permission “manage config ${denied.prefix ?? ''}*” for ${scopeName(denied)}. Nothing was saved.`);
      return scopes();
    },
  };
}
