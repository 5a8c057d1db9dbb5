// Channels, by which programs tell all nodes something.
import { at, follow, get, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { button, failure, panel, tell } from '../../lib/parts.js';
import { may } from '../../lib/permissions.js';
import { opener, talk, writer } from './parts.js';

/** Those that the nodes use themselves. */
const OWN = ['control', 'config', 'events', 'telemetry'];

export function channelView({ name, signal, go }) {
  if (!name) {
    const readable = OWN.filter((one) => may('read', 'channel', one));
    return panel('Channels', h('div.content', opener('Channel', go, 'A channel is created by its first message.'),
      readable.length > 0 && h('p.soft', 'The nodes use these channels:'), h('div.actions', readable.map((one) => button(one, () => go({ name: one }))))));
  }
  const path = `${at('/v1/channels', name)}/messages`;
  const lines = talk(`Messages in ${name}`, 'No messages yet.');
  const add = ({ at: time, node, data }) => lines.add(time, node, JSON.stringify(data));
  const told = ({ event, data }) => {
    if (event === 'gap') lines.addGap();
    else if (data.data !== undefined) add(data);
  };
  const start = () => get(path, {}, signal).then(({ messages, next }) => {
    lines.clear();
    messages.forEach(add);
    follow(path, { after: next ?? null }, { signal, told }).catch(tell);
  }, (problem) => !signal.aborted && fill(lines.node, failure(problem, start)));
  start();
  const place = panel(name, lines.node, may('write', 'channel', name) && h('div.content', writer('Message (JSON or text)', (text, headers) => write('POST', path, { headers, body: { data: parsed(text) } }))));
  place.querySelector('header').append(h('div.end', button('Open another channel', () => go({ name: null }))));
  return place;
}

function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
