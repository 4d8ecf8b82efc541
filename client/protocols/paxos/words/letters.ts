/** A letter's text, in the reader's language. Each call reads the current language, so callers redraw. */
import { armyOf, type Acceptor } from '#shared/engine/game/seats.ts';
import type { Letter, LetterKind, Pair, Request } from '#shared/protocols/paxos/letters.ts';
import { m } from '#messages';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import { listed } from '#client/ui/words/text.ts';
import type { LetterFace } from '#client/ui/words/protocol-words.ts';

/** A ballot number. The sign tells it apart from an army's number, in every language. */
export function ballotLabel(n: number): string {
  return `#${n}`;
}

/** "#1, 06:00". */
export function pairLabel({ n, value }: Pair): string {
  return `${ballotLabel(n)}, ${value}`;
}

/** The full text, as shown on the opened letter. */
export function letterWords(letter: Letter): string {
  switch (letter.kind) {
    case 'prepare':
      return m.letter_prepare({ n: letter.n });
    case 'promise': {
      const { n, accepted } = letter;
      return accepted === null
        ? m.letter_promise_nothing({ n })
        : m.letter_promise_report({ n, accepted: accepted.n, value: accepted.value });
    }
    case 'accept':
      return m.letter_accept({ n: letter.n, value: letter.value });
    case 'accepted':
      return m.letter_accepted({ n: letter.n, value: letter.value });
    case 'reject':
      return m.letter_reject({ n: letter.n, promised: letter.promised });
    case 'announce':
      return m.letter_announce({ value: letter.value });
  }
}

/** What a request asks of the general who opens it. */
export const requestWords = (request: Request): string =>
  request.kind === 'prepare' ? m.letter_prepare_means(request) : m.letter_accept_means(request);

/** The short text, for a list or an envelope. */
export function letterLabel(letter: Letter): string {
  switch (letter.kind) {
    case 'promise': {
      const { n, accepted } = letter;
      return accepted === null
        ? m.letter_short_promise({ n })
        : m.letter_short_report({ n, accepted: accepted.n, value: accepted.value });
    }
    case 'announce':
      return m.letter_short_announce({ value: letter.value });
    case 'prepare':
    case 'accept':
    case 'accepted':
    case 'reject':
      return letterWords(letter);
  }
}

/** "#1 06:00", for a card or a notebook. It never breaks across lines. */
export const pairSign = ({ n, value }: Pair): string => `${ballotLabel(n)}\u00a0${value}`;

export function letterFaceOf(letter: Letter): LetterFace {
  const kind = kindWords(letter.kind);
  switch (letter.kind) {
    case 'prepare':
      return { title: kind, detail: ballotLabel(letter.n) };
    case 'accept':
    case 'accepted':
      return { title: kind, detail: pairSign(letter) };
    case 'promise': {
      const { n, accepted } = letter;
      const detail = accepted === null ? m.face_no_report() : m.face_report({ pair: pairSign(accepted) });
      return { title: `${kind} ${ballotLabel(n)}`, detail };
    }
    case 'reject':
      return { title: `${kind} ${ballotLabel(letter.n)}`, detail: m.face_promised({ n: letter.promised }) };
    case 'announce':
      return { title: m.face_announce(), detail: letter.value };
  }
}

export function kindWords(kind: LetterKind): string {
  switch (kind) {
    case 'prepare':
      return m.letter_kind_prepare();
    case 'promise':
      return m.letter_kind_promise();
    case 'accept':
      return m.letter_kind_accept();
    case 'accepted':
      return m.letter_kind_accepted();
    case 'reject':
      return m.letter_kind_reject();
    case 'announce':
      return m.letter_kind_announce();
  }
}

export function notebookWords({ promised, accepted }: Notebook): string {
  return accepted === null
    ? m.watch_notebook_nothing({ promised })
    : m.watch_notebook({ promised, n: accepted.n, value: accepted.value });
}

/** "generals 1 and 3", or their players' names. */
export function generalsWords(generals: readonly Acceptor[], cast: NamedCast): string {
  const sorted = [...generals].sort();
  return sorted.length > 1 && sorted.every((one) => cast.player(one) === null)
    ? m.lesson_generals({ numbers: listed(sorted.map(armyOf)) })
    : listed(sorted.map(cast.label));
}
