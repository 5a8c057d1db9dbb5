// The form for the stages of a roll-out, and for the conditions that stop it.
import { fill, h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { button, field } from '../../lib/parts.js';
import { labelsOf, reachOf } from './audience.js';

const STAGES_MAX = 20;
const LABELS_OFFERED = 200;
/** No label can contain a comma. */
const CUSTOM = ',';
const UNITS = [['s', 'seconds'], ['m', 'minutes'], ['h', 'hours'], ['d', 'days']];

/** The most common labels as [label, text], sorted by label. */
function labelChoices(instances) {
  const uses = instances.flatMap(({ labels, isConnected }) => labels.map((label) => ({ label, isConnected })));
  return [...Map.groupBy(uses, ({ label }) => label)].sort(([, a], [, b]) => b.length - a.length).slice(0, LABELS_OFFERED)
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([label, all]) => [label, `${label} (${count(all.filter(({ isConnected }) => isConnected).length, 'instance')})`]);
}

/** A percentage, or a number of instances. */
const SIZE = '100%|[1-9]\\d?%|[1-9]\\d*';

/** @param preset a stage of the API, to start from */
function stageRow(preset, onremove) {
  let hasOwnSize = Boolean(preset?.instances ?? preset?.percent);
  const { instances, percent = 50, labels = '', for: duration = '10m' } = preset ?? {};
  const size = h('input', {
    required: true, pattern: SIZE, title: 'A percentage such as 20%, or a number of instances', value: instances ?? `${percent}%`, oninput() { hasOwnSize = true; },
  });
  const custom = h('input.mono', { spellcheck: 'false', placeholder: 'zone=a,version=3' });
  const customField = h('div.whole', { hidden: true }, field('Labels', custom, 'An instance must have all of these labels. Separate them with commas.'));
  const label = h('select', {
    oninput() {
      custom.required = label.value === CUSTOM;
      customField.hidden = !custom.required;
      if (!hasOwnSize) size.value = label.value ? '100%' : '50%';
    },
  }, h('option', { value: labels }));
  const [, amount, suffix] = duration.match(/(\d+)(\D+)/);
  const isMillis = suffix === 'ms';
  const length = h('input', { type: 'number', required: true, min: 1, value: isMillis ? Math.ceil(amount / 1000) : amount });
  const unit = h('select', UNITS.map(([value, text]) => h('option', { value, selected: value === (isMillis ? 's' : suffix) }, text)));
  const title = h('legend');
  const reach = h('p.whole', { role: 'status' });
  const remove = button('', onremove, { icon: 'trash', kind: 'quiet', label: 'Remove this stage' });
  return {
    node: h('fieldset.stage', title, field('Instances', label), field('Number or %', size), field('Duration', length), field('Unit', unit), remove, customField, reach),
    stage: () => ({
      labels: labelsOf(custom.required ? custom.value : label.value).join(',') || undefined,
      [size.value.endsWith('%') ? 'percent' : 'instances']: parseInt(size.value, 10) || 0,
      for: `${Number(length.value)}${unit.value}`,
    }),
    offer(choices) {
      const chosen = label.value;
      const all = new Map([['', 'Any label'], ...choices, [CUSTOM, 'Other labels…']]);
      if (!all.has(chosen)) all.set(chosen, chosen);
      fill(label, [...all].map(([value, text]) => h('option', { value, selected: value === chosen }, text)));
    },
    show(position, isOnly, estimate) {
      fill(title, `Stage ${position}`);
      remove.disabled = isOnly;
      fill(reach, estimate && h('span', { class: estimate.isRisky ? 'warn-text' : 'soft' }, estimate.text));
    },
  };
}

/** @returns { node, fields(), setDefaults(stages), setAudience(audience) }, with the fields of a roll-out's request and the result of `readAudience` */
export function stagesForm() {
  const rows = [];
  let connected = [];
  let choices = [];
  let isEdited = false;
  const list = h('div.plan', { oninput() { isEdited = true; update(); } });
  const note = h('p.soft', 'Counting the instances…');
  const more = button('Add a stage', () => {
    isEdited = true;
    add().node.querySelector('select').focus();
  }, { icon: 'plus' });
  const rejected = h('input', { value: '1' });
  const silent = h('input', { value: '50%' });
  const healthy = h('input.mono', { spellcheck: 'false', maxlength: 2000, placeholder: 'None' });
  const stages = () => rows.map((row) => row.stage());

  function add(preset) {
    const row = stageRow(preset, () => {
      isEdited = true;
      rows.splice(rows.indexOf(row), 1);
      row.node.remove();
      update();
      more.focus();
    });
    row.offer(choices);
    rows.push(row);
    list.append(row.node);
    update();
    return row;
  }

  function update() {
    rows.forEach((row, index) => row.show(index + 1, rows.length === 1, connected.length > 0 && reachOf(stages().slice(0, index + 1), connected)));
    more.disabled = rows.length === STAGES_MAX;
  }

  /** Starts from the default stages of a protection, unless the user has already chosen others. */
  function setDefaults(defaults) {
    if (isEdited) return;
    rows.splice(0).forEach((row) => row.node.remove());
    defaults.forEach((stage) => add(stage));
  }

  function setAudience({ instances, isComplete }) {
    connected = instances.filter(({ isConnected }) => isConnected);
    choices = labelChoices(instances);
    rows.forEach((row) => row.offer(choices));
    fill(note, 'After the last stage, all instances get the change.',
      !connected.length && h('span.warn-text', ' No connected instance was found. A stage that reaches no instance pauses the roll-out.'),
      connected.length < instances.length && ` The counts exclude ${count(instances.length - connected.length, 'disconnected instance')}.`,
      !isComplete && ' The change may also reach instances that could not be counted.');
    update();
  }

  add();
  return {
    node: h('fieldset.plan', { 'aria-label': 'Stages' }, list, h('div.actions', more, note),
      h('details', h('summary', 'When to stop and revert'), h('div.pair',
        field('Stop if this many instances reject the change', rejected, 'A number, or a percentage such as 20%'),
        field('Stop if this many instances stay silent', silent, 'A silent instance has read the change, but has not reported by the end of a stage. Enter 0 to turn this check off.'),
        field('Health query', healthy, 'A Prometheus query whose samples must all be 1, such as max(error_ratio) < bool 0.01')))),
    fields: () => ({ stages: stages(), stop_when: { rejected: rejected.value, silent: silent.value }, healthy: healthy.value.trim() || undefined }),
    setDefaults,
    setAudience,
  };
}
