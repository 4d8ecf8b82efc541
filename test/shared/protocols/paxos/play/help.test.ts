import { describe, expect, test } from 'vitest';
import { readMessages } from '../../../../../tools/message-catalogue.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { HINT_SENTENCES, type Hint } from '#shared/protocols/paxos/play/hint.ts';
import { armyKnowsOrWasTold, findingsOnAct } from '#shared/protocols/paxos/referee.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { acts } from '../../../../support/acts.ts';
import { randomGame } from '../../../../support/random-game.ts';
import { act, headerFor, newPlay, viewOf } from '../../../../support/play.ts';

const GAMES = Array.from({ length: 300 }, (_, i) => randomGame(9000 + i));

const HIDDEN = new Set(['O6', 'X1']);
const plain = ({ rule, severity }: Pick<Hint, 'rule' | 'severity'>) => `${rule} ${severity}`;

describe('hintsOn', () => {
  test('predicts the referee’s findings for every move, except reused numbers (O6) and unproven attacks (X1)', () => {
    const said = new Set<string>();
    for (const { event, view, command, referee, where } of acts(GAMES)) {
      const remarks = hintsOn(view, command);
      const found = findingsOnAct(referee, event);
      const own = remarks.filter(({ rule }) => !HIDDEN.has(rule));
      expect(own.map(plain), where).toEqual(found.filter(({ rule }) => !HIDDEN.has(rule)).map(plain));
      expect(
        remarks.every(({ rule, certain }) => certain !== HIDDEN.has(rule)),
        where,
      ).toBe(true);
      for (const { sentence } of remarks) said.add(sentence);
    }
    // Only a scene shares the numbers out, and these games have none.
    expect(HINT_SENTENCES.filter((sentence) => !said.has(sentence))).toEqual(['O6_foreign']);
  });

  test('in a scene, warns about another officer’s number before anybody has used it', () => {
    const view = viewOf(newPlay(headerFor('s', {}, { scene: { officers: ['P1', 'P2'], steps: [] } })), 'P1');
    const on = (n: number) => hintsOn(view, { type: 'prepare', to: ['A1'], n });
    expect([on(2), on(3)]).toMatchObject([[{ rule: 'O6', sentence: 'O6_foreign', certain: false }], []]);
  });

  test('warns of a reused number (O6) only if a received letter named it, and the referee mostly agrees', () => {
    const agrees = { said: 0, found: 0, unseen: 0 };
    for (const { event, view, command, referee } of acts(GAMES)) {
      const remark = hintsOn(view, command).find(({ rule }) => rule === 'O6');
      const found = findingsOnAct(referee, event).some(({ rule }) => rule === 'O6');
      if (remark === undefined) agrees.unseen += found ? 1 : 0;
      else {
        const named = [...view.received.values()].map(({ letter }) => letter);
        expect(
          named.some(
            (letter) =>
              armyOf(letter.from) === remark.facts['general'] &&
              ((letter.kind === 'reject' && letter.promised === remark.facts['n']) ||
                (letter.kind === 'promise' && letter.accepted?.n === remark.facts['n'])),
          ),
        ).toBe(true);
        agrees.said += 1;
        agrees.found += found ? 1 : 0;
      }
    }
    expect(agrees.said).toBeGreaterThan(20);
    expect(agrees.found).toBeGreaterThan(agrees.said / 2);
    // What no letter named is not said: it would tell what this officer cannot know.
    expect(agrees.unseen).toBeGreaterThan(20);
  });

  test('warns of an attack that the player has no proof or announcement for (X1), even if their army has', () => {
    let more = 0;
    for (const { event, view, command, referee, where } of acts(GAMES)) {
      if (event.type !== 'ordered' || event.value === null) continue;
      const knows = armyKnowsOrWasTold(referee, event.army, event.value);
      const said = hintsOn(view, command).some(({ rule }) => rule === 'X1');
      if (!knows) expect(said, where).toBe(true);
      if (knows && said) more += 1;
    }
    expect(more).toBeGreaterThan(0);
  });

  test('supplies every fact that a hint’s sentence uses', () => {
    const messages = readMessages('en');
    // 0 is a number that these may truly be: nothing promised, nothing written, no promise held.
    const mayBeNone = new Set(['written', 'named', 'promised', 'have']);
    for (const { view, command, where } of acts(GAMES)) {
      for (const { sentence, facts } of hintsOn(view, command)) {
        for (const [, name = ''] of (messages[`remark_${sentence}`] ?? '').matchAll(/(?<!=\d )\{(\w+)\}/g)) {
          expect(facts, `${where} ${sentence}`).toHaveProperty(name);
          if (!mayBeNone.has(name)) expect(facts[name], `${where} ${sentence} ${name}`).toBeTruthy();
        }
      }
    }
  });

  test('names the highest-numbered report when the officer proposes a lower report’s time (O4)', () => {
    for (const { view, command } of acts(GAMES)) {
      const remark = hintsOn(view, command).find(({ rule }) => rule === 'O4');
      if (remark === undefined || command.type !== 'accept') continue;
      const reports = [...(view.proposer.promises.get(command.n)?.values() ?? [])];
      expect(reports).toContainEqual({ n: remark.facts['highest_n'], value: remark.facts['highest_time'] });
      expect(Math.max(...reports.map((report) => report?.n ?? 0))).toBe(remark.facts['highest_n']);
      expect(remark.facts['highest_time']).not.toBe(command.value);
    }
  });

  test('warns of an unproven announcement (O8) only once, however many more seats it goes to', () => {
    const play = newPlay(headerFor('once'));
    const said: PlayerCommand = { type: 'announce', to: ['A2'], value: '06:00' };
    expect(hintsOn(viewOf(play, 'P1'), said)).toMatchObject([{ rule: 'O8', certain: true, facts: { time: '06:00' } }]);
    act(play, said, { role: 'player', seat: 'P1' }, 0);
    expect(hintsOn(viewOf(play, 'P1'), { ...said, to: ['A3'] })).toEqual([]);
  });

  test('does not warn of an unproven announcement (O8) in a game of announcements only', () => {
    const view = viewOf(newPlay(headerFor('alone', {}, { letters: 'announcements' })), 'P1');
    expect(hintsOn(view, { type: 'announce', to: ['P2'], value: '06:00' })).toEqual([]);
  });

  test('gives no hint for an impossible move', () => {
    const play = newPlay(headerFor('impossible'));
    act(play, { type: 'prepare', to: ['A1'], n: 1 }, { role: 'player', seat: 'P1' }, 0);
    act(play, { type: 'arrive' }, { role: 'clock' }, 60_000);
    const view = viewOf(play, 'A1');
    const [id = ''] = [...view.received.keys()];
    expect(hintsOn(view, { type: 'answer', re: id, entry: { promised: 1 }, reply: { kind: 'accepted' } })).toEqual([]);
    expect(hintsOn(view, { type: 'answer', re: 'none', entry: { promised: 5 }, reply: null })).toEqual([]);
    expect(hintsOn(view, { type: 'answer', re: id, entry: { promised: 5 }, reply: null })).toMatchObject([
      { rule: 'D1' },
    ]);
  });
});
