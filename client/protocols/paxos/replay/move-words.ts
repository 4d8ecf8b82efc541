import { samePair, type Letter } from '#shared/protocols/paxos/letters.ts';
import { isLongLetterPage } from '#shared/protocols/paxos/play/fort-game.ts';
import { m } from '#messages';
import { pairSign } from '../words/letters.ts';

interface Parties {
  readonly who: string;
  readonly to: string;
}

export function letterMoveWords(letter: Letter, parties: Parties, earlier: () => readonly Letter[]): string {
  if (letter.kind === 'accepted' && earlier().some((one) => one.kind === 'accepted' && samePair(one, letter)))
    return m.move_accepted_again({ who: parties.who, pair: pairSign(letter) });
  const move = sendingWords(letter, parties);
  return isLongLetterPage(letter) ? m.fort_long_page({ move }) : move;
}

/** Asks what would have happened if a player had sent this letter. */
export function whatIfQuestion(letter: Letter, who: string): string {
  switch (letter.kind) {
    case 'prepare':
      return m.had_prepare({ who, n: letter.n });
    case 'promise':
      return letter.accepted === null
        ? m.had_promise({ who, n: letter.n })
        : m.had_report({ who, n: letter.n, value: letter.accepted.value });
    case 'accept':
      return m.had_accept({ who, pair: pairSign(letter) });
    case 'accepted':
      return m.had_accepted({ who, n: letter.n });
    case 'reject':
      return m.had_reject({ who, n: letter.n });
    case 'announce':
      return m.had_announce({ who, value: letter.value });
  }
}

function sendingWords(letter: Letter, { who, to }: Parties): string {
  switch (letter.kind) {
    case 'prepare':
      return m.move_prepare({ who, to, n: letter.n });
    case 'promise':
      return letter.accepted === null
        ? m.move_promise({ who, n: letter.n })
        : m.move_report({ who, n: letter.n, pair: pairSign(letter.accepted) });
    case 'accept':
      return m.move_accept({ who, to, pair: pairSign(letter) });
    case 'accepted':
      return m.move_accepted({ who, pair: pairSign(letter) });
    case 'reject':
      return (letter.promised === 0 ? m.diagram_mark_refusal : m.move_reject)({
        who,
        n: letter.n,
        promised: letter.promised,
      });
    case 'announce':
      return m.move_announce({ who, to, value: letter.value });
  }
}
