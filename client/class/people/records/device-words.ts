import type { DeviceView } from '#shared/class/people/records/records.ts';
import { m } from '#messages';
import { listed } from '#client/ui/words/text.ts';

const TRUST = { proof: m.devices_proof, known: m.devices_known, unknown: m.devices_unknown };
const DOUBTS = { disowned: m.devices_disowned, namesake: m.devices_namesake, unsettled: m.devices_unsettled };

export function deviceWords({ trust, doubt }: Pick<DeviceView, 'trust' | 'doubt'>): string {
  return doubt === undefined ? TRUST[trust]() : DOUBTS[doubt]();
}

export function workWords({ work }: DeviceView): string {
  const columns = work.map((id) => {
    const [kind, number] = id.split('_');
    return kind === 'meeting'
      ? m.term_meeting({ meeting: Number(number) })
      : m.term_homework({ number: Number(number) });
  });
  return listed(columns);
}
