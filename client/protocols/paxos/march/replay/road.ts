import { fortOf } from '#shared/protocols/paxos/march/events.ts';
import { fortNote } from '#shared/protocols/paxos/play/fort-game.ts';
import {
  fortHeaderFields,
  fortNumbers,
  type PlayerHeader,
  type MarchSetup,
} from '#shared/protocols/paxos/march/header.ts';
import { runOf, fortStatuses, type MarchReferee } from '#shared/protocols/paxos/march/referee.ts';
import { fortName } from '../../words/forts.ts';
import Ending from '../dawn/Ending.svelte';
import Film from '../dawn/Film.svelte';
import Known from './Known.svelte';
import Live from './Live.svelte';
import Result from './Result.svelte';

export default {
  names: ({ march }: MarchSetup) => fortNumbers(march).map((fort) => fortName(march, fort)),
  headerOf: (night: PlayerHeader, fort: number) => ({
    ...fortHeaderFields(night, fort),
    wish: night.wishes[fort - 1] ?? null,
    fort: fortNote(night.march, fort),
  }),
  fortOf,
  fortToWatch(referee: MarchReferee) {
    const statuses = fortStatuses(referee);
    return statuses.indexOf('split') + 1 || Math.min(runOf(statuses) + 1, statuses.length);
  },
  Film,
  Ending,
  Result,
  Known,
  Live,
};
