/** A lesson as homework, in which letters arrive at once and bots don't wait. */
import { onTestFinished } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { eventually } from './eventually.ts';
import { LivePlayer } from './live-player.ts';
import { modelMove } from './scene-table.ts';
import { accepted, type Said, type TermClass } from './term-class.ts';

const QUICK = { ...oneOfficer, id: 'quick', pace: [0, 0], dawn: 0, valley: { ...oneOfficer.valley, walk: [0, 0] } };

/** Returns a function that begins an attempt at it, or resumes the student's unfinished one. */
export async function assignLesson(term: TermClass, until: number | null = null) {
  await term.teach({ type: 'keep-lesson', lesson: QUICK });
  await term.teach({ type: 'assign', lesson: QUICK.id, own: true, title: null, until });
  const assignment = (await term.desk()).assignments.length;

  return async function begin(said: Said) {
    const { token } = accepted(await term.browserOf(said));
    const { code } = accepted(await term.phone.request('attempt', { code: term.code, assignment, role: 'P1', token }));
    const player = Object.assign(new LivePlayer(term.origin, newToken().slice(0, 8)), { code, token });
    onTestFinished(() => player.close());
    accepted(await player.enter());
    await player.until(() => player.room?.phase === 'playing', 'the game');
    await player.enter(true);

    async function scored(): Promise<string> {
      await eventually(async () => {
        const { attempts } = accepted(await term.instructor.request('results', { assignment }));
        return attempts.find(({ room }) => room === code).result !== null;
      }, 'the result');
      // The gradebook waits until the game has been marked.
      await term.book();
      return token;
    }
    async function giveUp(): Promise<string> {
      await player.do({ type: 'dawn', within: 0 });
      return scored();
    }
    return {
      player,
      giveUp,
      /** Earns 100, and returns the browser's token. */
      async playWell(): Promise<string> {
        while (!player.view.ended) await player.do(modelMove(player.view));
        return scored();
      },
      /** Breaks a rule and gives up, which earns 0. */
      async playBadly(): Promise<string> {
        await player.do({ type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' });
        return giveUp();
      },
    };
  };
}
