/** Makes permanent links with a release's own code, and notes what each of them shows. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { answerIn } from './exports.ts';
import { source, storage, type ReleaseCode } from './release.ts';
import type { Links, LinkedGame, Step } from './transcript.ts';

/** `returned`: the release's return visit. */
export function linksOf(code: ReleaseCode, returned: readonly Step[]): Links {
  const stepsOf = (who: string) => returned.filter((step) => step.who === who);
  const example = (name: string) => readFileSync(path.join(source, 'examples', `${name}.jsonl`), 'utf8');

  function read(text: string) {
    const result = code.readRecord(code.PROTOCOLS, text);
    if (!result.ok) throw new Error(result.flaw.code);
    return result.record;
  }

  /** Each of the `places` is what was on screen when Share was pressed, with any options that a person then added. */
  function shared(title: string, given, givenLines, places): LinkedGame {
    const protocol = protocolIn(code.PROTOCOLS, given.header);
    const { played, lines } = code.anonymise(protocol, { played: given, lines: givenLines });
    const linkAt = ({ line = 0, ...place }) =>
      code.lastingLinkTo(protocol, {
        played: given,
        lines: givenLines,
        line: givenLines[line - 1] ?? null,
        ...place,
      }) ?? '';
    const views = places.map(({ options = {}, ...place }) => {
      const query = new URLSearchParams([
        ...new URL(linkAt(place), 'http://localhost').searchParams,
        ...Object.entries(options),
      ]);
      const whole = options.fort ? protocol.instances(played)[options.fort - 1] : played;
      const { outcome, violations } = protocolIn(code.PROTOCOLS, whole.header).judge(
        place.line ? code.recordOfLine(whole, lines[place.line - 1]) : whole,
      );
      return { query: `?${query.toString()}`, outcome, broken: violations.map(({ rule, seq }) => `${rule} at ${seq}`) };
    });
    return { title, fragment: `#${linkAt({}).split('#')[1]}`, played, lines, views };
  }

  /** A reader's actions on the analysis board, from the event `seq` on. */
  function sideLine(played, seq: number, actions: readonly object[]) {
    let events = played.events.slice(0, seq);
    for (const action of actions) {
      events = code.applyReaderAction({ ...played, events }, events.length, action);
      if (!Array.isArray(events)) throw new Error(JSON.stringify(events));
    }
    return code.sideLineOf(played, events);
  }

  const battle = read(answerIn(stepsOf('Hugo').toReversed(), 'record').text);
  const slip = battle.events.find(({ reply, notebook }) => reply?.kind === 'promise' && notebook.accepted !== null);
  const report = { kind: 'promise', accepted: slip.notebook.accepted };
  const move = { type: 'answer', re: slip.re, entry: { promised: slip.notebook.promised }, reply: report };
  const lines = [
    sideLine(battle, slip.seq - 1, [
      { type: 'raid', seat: slip.by },
      { type: 'rain', seat: slip.by },
    ]),
    {
      ...sideLine(battle, slip.seq - 1, [{ type: 'move', seat: slip.by, move }, { type: 'finish' }]),
      corrects: [slip.seq],
    },
  ];

  const empty = { header: { format: battle.header.format, id: 'board', armies: 5 }, events: [] };
  const prepare = { type: 'move', seat: 'P4', move: { type: 'prepare', n: 4, to: ['A1', 'A5'] } };
  const versus = read(answerIn(stepsOf('Anke'), 'record').text);
  const drawn = read(answerIn(stepsOf('Noor'), 'record').text);
  const games = [
    shared('a lost battle against the cunning red army', battle, lines, [
      { seq: slip.seq, as: slip.by },
      { seq: slip.seq + 1, line: 1, hidesFuture: true },
      { seq: slip.seq + 5, line: 2, as: 'P1', options: { language: 'zh', theme: 'dark', terms: 'textbook' } },
    ]),
    shared(
      'a line on the empty board',
      empty,
      [sideLine(empty, 0, [prepare, { type: 'deliver-all' }])],
      [{ seq: 2, line: 1 }],
    ),
    shared('two-phase commit', read(example('two-phase-commit/break-t1')), [], [{ seq: 4, as: 'A2' }]),
    shared(
      'a night of the march',
      read(answerIn(stepsOf('head'), 'session').text),
      [],
      [{ seq: 3, options: { fort: 1 } }],
    ),
    shared('a game against a friend', versus, [], [{ seq: 6 }, { seq: 6, as: 'P1' }]),
    shared('a battle of a drawn set', drawn, [], [{ seq: 9, as: 'A1', hidesFuture: true }]),
  ];

  const [{ played, fragment }] = games;
  code.saveLines(`${played.header.id} ${played.header.armies}`, fragment.split('~')[1]);
  const { label, proof } = answerIn(stepsOf('browser'), 'finishSignIn');
  const { classes } = answerIn(stepsOf('founder'), 'accountClasses');
  code.rememberAccount({ label, proof, classes, started: [] });
  code.noteClassStarted({ code: '234567', token: 'a-class-that-was-started-here---', tied: true });
  return { games, storage: Object.fromEntries(['side-lines', 'account'].map((key) => [key, storage.get(key)])) };
}
