/** A night that a test plays move by move. Every letter has arrived or is lost before the next move. */
import { expect } from 'vitest';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { nightAccountOf } from '#shared/protocols/paxos/march/account.ts';
import { hosted } from '#shared/protocols/paxos/march/hosted.ts';
import { advisedAnswer } from '#shared/protocols/paxos/play/help.ts';
import { Night } from '../../../../support/march.ts';

export function accountOfNight({ text }) {
  const { record } = readRecord([hosted], text);
  return nightAccountOf(hosted.judge(record), { ...record, protocol: hosted });
}

export class ScriptedNight extends Night {
  /** The fort that the moves are about. The vanguard never reaches the first night's fourth. */
  fort = 4;

  /** `rules` replaces some of the header's `march`. The night has no clock, and no messenger is lost by chance. */
  constructor(id = 'first', { rules = {}, armies = 3, ...header } = {}) {
    const { march } = new Night(id, { armies }).header;
    const calm = { night: undefined, raids: [], valley: new Night('first').header.valley };
    super(id, { armies, header: { ...calm, march: { ...march, ...rules }, ...header } });
  }

  move(seat, move, wait = 5000) {
    expect(this.act(seat, { fort: this.fort, ...move })).toBeNull();
    this.wait(wait);
  }

  /** The right answer to the last letter about a fort from one of tonight's officers. */
  rightAnswer(seat, fort = this.fort) {
    const { pending, pages } = this.views[seat];
    const re = pending.findLast((one) => one.fort === fort && !one.letter.id.includes('vanguard')).letter.id;
    return { fort, re, ...advisedAnswer(pages[fort - 1].view, re) };
  }

  /** `slips` replaces parts of a general's answer. */
  exchange(officer, move, slips = {}) {
    this.move(officer, move, 2500);
    for (const seat of move.to) this.move(seat, { type: 'answer', ...this.rightAnswer(seat), ...slips[seat] }, 0);
    this.wait(5000);
  }

  ask(officer, n, to, slips) {
    this.exchange(officer, { type: 'prepare', n, to }, slips);
  }

  propose(officer, n, value, to, slips) {
    this.exchange(officer, { type: 'accept', n, value, to }, slips);
  }

  askLong(officer, n, forts, to, slips = {}) {
    this.move(officer, { type: 'long-prepare', n, forts, to });
    for (const seat of to) {
      const answers = forts.map((fort) => ({ ...this.rightAnswer(seat, fort), ...slips[seat]?.(fort) }));
      this.move(seat, { type: 'long-answer', answers });
    }
  }

  /** The time that the officer's promises under this number call for. */
  safeTime(officer, n) {
    const reports = [...this.views[officer].pages[this.fort - 1].view.received.values()]
      .flatMap(({ letter }) => (letter.kind === 'promise' && letter.n === n ? (letter.accepted ?? []) : []))
      .sort((a, b) => b.n - a.n);
    return reports[0]?.value ?? '06:00';
  }

  attack(officer, n, value) {
    this.move(officer, { type: 'attack', n, value, evidence: [] });
  }

  take(officer, n, to = ['A1', 'A2']) {
    this.ask(officer, n, to);
    const value = this.safeTime(officer, n);
    this.propose(officer, n, value, to);
    this.attack(officer, n, value);
  }

  dawn() {
    this.act('host', { type: 'dawn', within: 3000 });
    this.wait(3000);
    return accountOfNight(this);
  }
}
