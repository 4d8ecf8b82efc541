import { protocolIn } from '../../shared/game/protocol-id.ts';
import { m } from '../i18n/generated/messages.js';
import type { Offered } from '../protocol.ts';
import type { Case } from './judged-files.svelte.ts';
import { recordErrorWords } from '../words/judge.ts';

/** The screen reader's announcement when a file has been judged, and its protocol has loaded. */
export function announcement(protocols: readonly Offered[], { name, finding }: Case): string {
  switch (finding.state) {
    case 'judging':
      return m.judging({ name });
    case 'judged': {
      const { verdict } = finding;
      const { cast, full } = protocolIn(protocols, verdict);
      const meaning = full.value?.words.meaning(verdict) ?? '';
      return m.announce_verdict({ name, quadrant: cast.quadrant(verdict.quadrant), meaning });
    }
    case 'flawed':
      if (finding.flaw.line === 0) return m.announce_refused({ name, reason: recordErrorWords(finding.flaw) });
      return m.announce_flaw({ name, line: finding.flaw.line, reason: recordErrorWords(finding.flaw) });
    case 'failed':
      return m.announce_failed({ name });
  }
}
