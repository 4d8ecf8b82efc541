/** Reads and writes the valley's script as JSON. It validates the script with the same schema as the wire protocol. */
import * as v from 'valibot';
import type { FullProtocol } from '#shared/full-protocol.ts';
import type { ScriptLine } from '#shared/engine/game/network.ts';
import { plainText } from '#shared/engine/room/typed-text.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';

export interface ScriptFault {
  /** Counts from 1. Null if the fault concerns the whole text. */
  readonly line: number | null;
  /** The field, as it is written in JSON: `match.from`. Empty for the line as a whole. */
  readonly field: string;
  readonly want: ScriptWant;
}

export type ScriptWant =
  | 'json'
  | 'list'
  | 'shorter'
  | 'line'
  | 'match'
  | 'seat'
  | 'kind'
  | 'number'
  | 'milliseconds'
  | 'action'
  | 'until'
  /** There is no such field here. */
  | 'nothing';

export type ScriptResult =
  | { readonly ok: true; readonly script: readonly ScriptLine[] }
  | { readonly ok: false; readonly faults: readonly ScriptFault[] };

const WANTS: Readonly<Record<string, ScriptWant>> = {
  match: 'match',
  from: 'seat',
  to: 'seat',
  kind: 'kind',
  n: 'number',
  nth: 'number',
  by: 'milliseconds',
  after: 'milliseconds',
  do: 'action',
  until: 'until',
  type: 'until',
};

export function writeScript(script: readonly ScriptLine[]): string {
  return script.length === 0 ? '' : `[\n${script.map((line) => `  ${JSON.stringify(line)}`).join(',\n')}\n]`;
}

export function readScript({ outline, settingsSchema }: FullProtocol, text: string): ScriptResult {
  if (text.trim() === '') return { ok: true, script: [] };
  let given: unknown;
  try {
    given = JSON.parse(plainText(text));
  } catch {
    return fault('json');
  }
  if (!Array.isArray(given)) return fault('list');
  const settings = defaultSettings(outline);
  const parsed = v.safeParse(settingsSchema, {
    ...settings,
    valley: { ...settings.valley, script: given },
  });
  if (parsed.success) return { ok: true, script: given as readonly ScriptLine[] };
  return { ok: false, faults: parsed.issues.map(faultOf) };
}

function fault(want: ScriptWant): ScriptResult {
  return { ok: false, faults: [{ line: null, field: '', want }] };
}

/** `script.2.match.from` is line 3, `match.from`. */
function faultOf({ path, expected }: v.BaseIssue<unknown>): ScriptFault {
  const keys = (path ?? []).map(({ key }) => String(key));
  const [line, ...field] = keys.slice(keys.indexOf('script') + 1);
  if (line === undefined) return { line: null, field: '', want: 'shorter' };
  const want = expected === 'never' ? 'nothing' : (WANTS[field.at(-1) ?? ''] ?? 'line');
  return { line: Number(line) + 1, field: field.join('.'), want };
}
