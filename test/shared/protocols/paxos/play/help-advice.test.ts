import { describe, expect, test } from 'vitest';
import { type PlayerCommand, applyNotebookChange } from '#shared/protocols/paxos/play/commands.ts';
import { adviceForOfficer, advisedAnswer, hintsOn } from '#shared/protocols/paxos/play/help.ts';
import type { HelpLevel } from '#shared/engine/game/header.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { toReply } from '#shared/protocols/paxos/answer.ts';
import type { ProtocolEvent, SentLetter } from '#shared/protocols/paxos/events.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import { findingsOnAct } from '#shared/protocols/paxos/referee.ts';
import { isAcceptor, isProposer, type Seat } from '#shared/engine/game/seats.ts';
import { act, headerFor, newPlay, playWithBots, viewOf } from '../../../../support/play.ts';
import { randomGame } from '../../../../support/random-game.ts';
import { WatchedGame } from '../../../../support/watched-game.ts';

const GAMES = Array.from({ length: 300 }, (_, i) => randomGame(9000 + i));

/** Asked a million times: `expect` would take ten times as long as the advice does. */
function expectNone(found: readonly unknown[], where: string): void {
  if (found.length > 0) expect(found, where).toEqual([]);
}

describe('advice', () => {
  test('for a general never breaks a rule, whatever happened before', () => {
    let given = 0;
    for (const game of GAMES.slice(0, 120)) {
      const watched = new WatchedGame(game);
      for (const event of game.events) {
        watched.take(event);
        if (event.type !== 'delivered' && event.type !== 'wrote') continue;
        for (const view of watched.views) {
          if (!isAcceptor(view.seat)) continue;
          for (const { letter } of view.received.values()) {
            if (!isRequest(letter)) continue;
            const { entry, reply } = advisedAnswer(view, letter.id);
            const where = `${game.header.id} ${event.seq}`;
            expectNone(hintsOn(view, { type: 'answer', re: letter.id, entry, reply }), where);
            const answered: ProtocolEvent = {
              seq: event.seq + 1,
              at: event.at,
              type: 'answered',
              by: view.seat,
              re: letter.id,
              notebook: applyNotebookChange(view.notebook, entry),
              reply: reply && toReply(reply, letter, 'new'),
            };
            expectNone(findingsOnAct(watched.referee, answered), where);
            given += 1;
          }
        }
      }
    }
    expect(given).toBeGreaterThan(10_000);
  });

  test('for an officer never breaks a rule, except by reusing a number that they could not know was taken (O6)', () => {
    const types = new Set<string>();
    for (const game of GAMES) {
      const watched = new WatchedGame(game);
      for (const event of game.events) {
        watched.take(event);
        for (const view of watched.views) {
          if (!isProposer(view.seat)) continue;
          const command = adviceForOfficer(view, event.at + (event.seq % 3) * 15_000);
          if (command === null) continue;
          types.add(command.type);
          const where = `${game.header.id} ${event.seq}`;
          expectNone(hintsOn(view, command), where);
          for (const asked of eventsOf(command, view.seat)) {
            const found = findingsOnAct(watched.referee, asked);
            expectNone(
              found.filter(({ rule }) => rule !== 'O6'),
              where,
            );
          }
        }
      }
    }
    expect([...types].sort()).toEqual(['accept', 'announce', 'claim', 'order', 'prepare']);
  });

  test('for a general who has received no request is to write nothing and send nothing', () => {
    const play = newPlay(headerFor('idle'));
    act(play, { type: 'announce', to: ['A1'], value: '06:00' }, { role: 'player', seat: 'P1' }, 0);
    act(play, { type: 'arrive' }, { role: 'clock' }, 60_000);
    const view = viewOf(play, 'A1');
    expect(view.received.size).toBe(1);
    for (const id of [...view.received.keys(), 'none'])
      expect(advisedAnswer(view, id)).toEqual({ entry: {}, reply: null });
  });

  describe('an officer whose number was refused by too many', () => {
    /** Officer 1, once it knows; each reply took a minute. */
    function refused(level: HelpLevel): PlayerView {
      const play = newPlay(headerFor('refused', {}, { level }));
      const by = (seat: Seat) => ({ role: 'player', seat }) as const;
      for (const [seat, n] of [
        ['P2', 5],
        ['P1', 1],
      ] as const) {
        act(play, { type: 'prepare', to: ['A1', 'A2', 'A3'], n }, by(seat), play.state.at);
        act(play, { type: 'arrive' }, { role: 'clock' }, play.state.at + 30_000);
        for (const general of ['A1', 'A2'] as const) {
          const view = viewOf(play, general);
          const last = [...view.received.keys()].at(-1) ?? '';
          act(play, { type: 'answer', re: last, ...advisedAnswer(view, last) }, by(general), play.state.at);
        }
      }
      const view = viewOf(play, 'P1');
      expect(adviceForOfficer(view, view.lastSentAt)).toBeNull();
      act(play, { type: 'arrive' }, { role: 'clock' }, play.state.at + 30_000);
      return view;
    }
    const HIGHER = { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 7 };

    test.each([
      ['guided', false],
      ['coached', true],
    ] as const)(
      'is advised to retry with a higher number at once (level: %s, playing with other people: %s)',
      (level, company) => {
        const view = refused(level);
        expect(adviceForOfficer(view, view.lastSentAt, company)).toEqual(HIGHER);
      },
    );

    test('at the guided level among people, is advised to retry only after the rival has had time to finish', () => {
      const view = refused('guided');
      expect(adviceForOfficer(view, view.lastSentAt + 100_000, true)).toBeNull();
      expect(adviceForOfficer(view, view.lastSentAt + 200_000, true)).toEqual(HIGHER);
    });
  });

  test('for an officer who claimed and announced a time too early is to do both again, with proof', () => {
    const play = newPlay(headerFor('early'));
    const by = (seat: Seat, command: PlayerCommand) => act(play, command, { role: 'player', seat }, play.state.at);
    const wait = () => act(play, { type: 'arrive' }, { role: 'clock' }, play.state.at + 60_000);
    by('P1', { type: 'claim', n: 4, value: '06:00', evidence: [] });
    by('P1', { type: 'announce', to: ['A2'], value: '07:00' });
    for (const command of [
      { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 },
      { type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' },
    ] as const) {
      by('P1', command);
      wait();
      for (const general of ['A1', 'A2'] as const) {
        const last = [...viewOf(play, general).received.keys()].at(-1) ?? '';
        by(general, { type: 'answer', re: last, ...advisedAnswer(viewOf(play, general), last) });
      }
      wait();
    }
    const view = viewOf(play, 'P1');
    const evidence = [...view.received.values()].flatMap(({ letter }) => (letter.kind === 'accepted' ? letter.id : []));
    const claim = { type: 'claim', n: 1, value: '06:00', evidence } as const;
    expect(adviceForOfficer(view, 0)).toEqual(claim);
    by('P1', claim);
    expect(adviceForOfficer(view, 0)).toMatchObject({ type: 'announce', value: '06:00' });
  });

  test('bots’ moves never trigger a hint', () => {
    for (const seed of ['a', 'b', 'c', 'd']) {
      const { header, commands } = playWithBots(newPlay(headerFor(seed, { capture: 0.2, copy: 0.2, delay: 0.2 })));
      const play = newPlay(header);
      for (const { command, actor, at } of commands) {
        if (actor.role === 'player') {
          expect(hintsOn(viewOf(play, actor.seat), command as PlayerCommand), seed).toEqual([]);
        }
        act(play, command, actor, at);
      }
    }
  });
});

/** What an officer's command would put into the log. */
function eventsOf(command: PlayerCommand, by: Seat): readonly ProtocolEvent[] {
  const stamp = { seq: 1, at: 0 };
  switch (command.type) {
    case 'prepare':
    case 'accept':
    case 'announce': {
      const { to, ...contents } = command;
      const { type: kind, ...rest } = contents;
      return to.map((addressee) => ({
        seq: stamp.seq,
        at: stamp.at,
        type: 'sent',
        letter: { id: 'new', from: by, to: addressee, kind, ...rest } as SentLetter,
      }));
    }
    case 'claim':
      return isProposer(by) ? [{ ...stamp, ...command, type: 'claimed', by }] : [];
    case 'order':
    case 'answer':
    case 'write':
      return [];
  }
}
