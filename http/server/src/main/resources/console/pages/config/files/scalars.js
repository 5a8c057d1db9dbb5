// The meaning of an unquoted YAML value, by the rules of YAML 1.1 as SnakeYAML implements them. Dates stay text.
import { Decimal } from '../../../lib/json.js';
import { unsupported } from './faults.js';

const NULL = /^(?:~|null|Null|NULL|)$/;
const TRUE = /^(?:yes|Yes|YES|true|True|TRUE|on|On|ON)$/;
const FALSE = /^(?:no|No|NO|false|False|FALSE|off|Off|OFF)$/;
const INTEGER = /^[-+]?(?:0b_*[01][01_]*|0_*[0-7][0-7_]*|0|[1-9][\d_]*|0x_*[\da-fA-F][\da-fA-F_]*|[1-9][\d_]*(?::[0-5]?\d)+)$/;
const FLOAT = /^(?:[-+]?(?:\d[\d_]*\.[\d_]*(?:[eE][-+]?\d+)?|\d[\d_]*[eE][-+]?\d+|\.[\d_]+(?:[eE][-+]?\d+)?|\d[\d_]*(?::[0-5]?\d)+\.[\d_]*|\.(?:inf|Inf|INF))|\.(?:nan|NaN|NAN))$/;
const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?$/;

/** SnakeYAML reads longer scalars as text. */
const NUMBER_LENGTH_MAX = 1000;

/** @returns { value, changed }; `changed` says that the value is not what was written, as with no and 010. @throws FileFault */
export function resolvePlain(text, line) {
  if (NULL.test(text)) return { value: null, changed: false };
  if (TRUE.test(text) || FALSE.test(text)) return { value: TRUE.test(text), changed: !/^(?:true|false)$/i.test(text) };
  const isInteger = INTEGER.test(text);
  if (!isInteger && !FLOAT.test(text)) return { value: text, changed: false };
  if (text.length > NUMBER_LENGTH_MAX) throw unsupported(line, `numbers of more than ${NUMBER_LENGTH_MAX} digits`);
  if (!isInteger && /[eE][-+]?\d{9}/.test(text)) throw unsupported(line, 'a number with such a large exponent; quote it if it is meant as text');
  if (JSON_NUMBER.test(text)) return { value: new Decimal(text), changed: false };
  if (!isInteger) throw unsupported(line, 'this number format; quote it, or write it as in JSON');
  return { value: new Decimal(String(integerOf(text.replaceAll('_', '')))), changed: true };
}

function integerOf(text) {
  const digits = text.replace(/^[-+]/, '');
  const magnitude = digits.includes(':') ? digits.split(':').reduce((sum, part) => sum * 60n + BigInt(part), 0n) : BigInt(digits.replace(/^0(?=\d)/, '0o'));
  return text.startsWith('-') ? -magnitude : magnitude;
}

/** Whether the scalar is a string even without quotes. */
export function isText(plain) {
  try {
    return typeof resolvePlain(plain, 0).value === 'string';
  } catch {
    return false;
  }
}
