/** Texts for a student's activity or trouble. Each call reads the current language. */
import type { ClassProtocol } from '../../class/class-protocols.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Doing, Person, Trouble } from './people.ts';

import { ruleWords } from '../../words/by-id.ts';

const DOES: Readonly<Record<Doing, () => string>> = {
  reads: m.people_does_reads,
  writes: m.people_does_writes,
  waits: m.people_does_waits,
  bot: m.people_does_bot,
  away: m.desk_away,
  still: m.people_does_still,
};

/** The text that follows a name: "has a letter, and has not answered it." */
export function troubleWords({ dashboard, cast }: ClassProtocol, trouble: Trouble): string {
  switch (trouble.kind) {
    case 'task':
      return dashboard.rooms.undone[trouble.todo]?.[1]() ?? '';
    case 'away':
      return trouble.missed ? m.people_stuck_missed() : m.people_stuck_away();
    case 'outbids':
      return m.people_stuck_outbids({ who: cast.label(trouble.over) });
    case 'errs':
      return m.people_stuck_errs({ rule: ruleWords(trouble.rule) });
  }
}

export function doingWords({ dashboard, cast }: ClassProtocol, { doing, trouble }: Person): string {
  switch (trouble?.kind) {
    case 'task':
      return dashboard.rooms.undone[trouble.todo]?.[0]() ?? '';
    case 'outbids':
      return m.people_short_outbids({ who: cast.label(trouble.over) });
    case 'errs':
      return m.people_short_errs();
    case 'away':
    case undefined:
      return doing === null ? '' : DOES[doing]();
  }
}
