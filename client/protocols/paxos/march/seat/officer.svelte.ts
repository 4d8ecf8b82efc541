/** An officer at the open fort: what the usual desk and the generals' hills offer there, given the messengers in camp. */
import { acceptorsOf, armyOf, quorumOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { isRequest, type Reply } from '#shared/protocols/paxos/letters.ts';
import type { MarchMove } from '#shared/protocols/paxos/march/events.ts';
import { atFort, hasLongLetters, fortOwner } from '#shared/protocols/paxos/march/header.ts';
import {
  fortsToResend,
  floodedGeneral,
  messengersHome,
  newNumber,
  prepareFor,
  type FortView,
} from '#shared/protocols/paxos/march/view.ts';
import type { PinnedCard } from '#client/ui/board/pieces.ts';
import { m } from '#messages';
import { letterCardOf, type ChosenEvidence } from '../../desk/letters.ts';
import { letterLabel } from '../../words/letters.ts';
import { OpenOfficerStep, type OfficerStep } from './open-step.svelte.ts';
import { fortName } from '../../words/forts.ts';
import type { MarchDeskState } from './at-desk.svelte.ts';
import { deskStageAt, fortStageAt, type FortStage } from './reading.ts';
import { sentences } from '#client/ui/words/text.ts';

/** The forts that one prepare may cover, besides the open one. */
interface Reach {
  readonly title: string;
  readonly covers: (page: FortView) => boolean;
}

const DUE: Readonly<Record<FortStage, OfficerStep | null>> = {
  ask: 'ask',
  wait: null,
  silent: null,
  refused: 'ask',
  propose: 'propose',
  attack: 'attack',
};

export class MarchOfficer {
  readonly turn: OpenOfficerStep;
  readonly #at: MarchDeskState;
  #reminder: object | null = null;
  /** The recipients of the next prepare. */
  #to = $state.raw<readonly Acceptor[]>([]);

  readonly stage = $derived.by(() => deskStageAt(this.#at.play.view, this.#page, this.#at.now));
  readonly due = $derived(DUE[this.stage]);
  readonly home = $derived.by(() => messengersHome(this.#at.play.view, this.#at.now));

  readonly flooded = $derived.by(() => floodedGeneral(this.#at.play.view, this.#at.now));

  readonly numbers = $derived.by((): readonly number[] => {
    const { pages, header } = this.#at.play.view;
    const isLong = hasLongLetters(header.march);
    const n = Math.max(...(isLong ? pages : [this.#page]).map(newNumber));
    // A player who has heard of a high promise can skip some numbers.
    return this.#isPlain || isLong ? [n] : [n, n + header.armies, n + 3 * header.armies];
  });

  constructor(at: MarchDeskState) {
    this.#at = at;
    const { seat } = at.play;
    const { armies } = at.play.header;
    // Each officer starts with a different majority, which spreads the work.
    this.#to = acceptorsOf(armies).filter((one) => (armyOf(one) + armies - armyOf(seat)) % armies < quorumOf(armies));
    this.turn = new OpenOfficerStep(
      () => [at.fort, this.#page.ballot?.n, this.#page.ballot?.value].join(' '),
      () => this.due ?? (this.#page.ballot?.value ? 'attack' : 'propose'),
    );
  }

  get #page(): FortView {
    return atFort(this.#at.play.view.pages, this.#at.fort);
  }

  /** On the first night nothing is lost, so neither the number nor the recipients matter until a rival comes. */
  get #isPlain(): boolean {
    return this.#at.play.header.march.night === 'first' && this.#page.ballot === null;
  }

  /** Empty on a night without long letters. */
  get reaches(): readonly Reach[] {
    const { header, seat } = this.#at.play;
    if (!hasLongLetters(header.march)) return [];
    const owner = fortOwner(header, this.#at.fort);
    return [
      { title: m.march_reach_fort({ fort: fortName(header.march, this.#at.fort) }), covers: () => false },
      {
        title: owner === seat ? m.march_reach_own() : m.march_reach_their(),
        covers: (page) => fortOwner(header, page.fort) === owner && (owner !== seat || this.#isStuck(page)),
      },
      { title: m.march_reach_road(), covers: () => true },
    ];
  }

  /** The replies to the last request, in the order in which the generals first answered. */
  get replies(): readonly Reply[] {
    const { ballot } = this.#page;
    return [...(ballot?.replies.values() ?? [])].filter(({ kind }) => kind !== 'promise' || ballot?.value === null);
  }

  /** The one card on a general's hill: the recipient of a new number, their reply, or the way to send again. */
  pinsOf(general: Acceptor, who: string, isClosed: boolean): readonly PinnedCard[] {
    const { play, fort, now } = this.#at;
    const { ballot, view } = this.#page;
    const letter = this.replies.find(({ from }) => from === general);
    const reply = letter && letterCardOf(letter, who);
    if (this.turn.step === 'ask' && !this.#isPlain && !isClosed) {
      const picked = this.#to.includes(general);
      const { title, detail } = reply ?? { title: picked ? m.march_asked() : m.march_skip(), detail: '' };
      const onpress = (): void => {
        this.#at.submission.dismiss();
        this.#to = picked ? this.#to.filter((one) => one !== general) : [...this.#to, general];
      };
      return [
        {
          key: 'recipient',
          ...(general === this.flooded ? { title: m.march_cut_off(), detail: m.march_flooded() } : { title, detail }),
          label: m.march_write_to({ who }),
          look: picked || reply ? 'letter' : 'blank',
          picked,
          onpress,
        },
      ];
    }
    const request = view.sent.findLast(isRequest);
    if (reply || ballot === null || request === undefined || isClosed)
      return [reply ?? { key: '', title: '', look: 'blank' }];
    const errand = play.view.pending.findLast(
      ({ fort: its, letter: { to, kind, n } }) =>
        its === fort && to === general && kind === request.kind && n === request.n,
    );
    const caption =
      general === this.flooded
        ? m.march_flooded()
        : errand
          ? m.march_no_reply({ seconds: Math.max(0, Math.floor((now - errand.at) / 1000)) })
          : '';
    const { n, value } = ballot;
    const to = [general];
    const send = (): void =>
      this.#send(
        value === null
          ? prepareFor(fortsToResend(play.view, this.#page), n, to)
          : { type: 'accept', fort, n, to, value },
      );
    const title = errand ? m.desk_resend() : m.desk_send();
    const label = m.desk_send_label({ action: title, letter: letterLabel(request), who });
    return [{ key: `send ${request.kind} ${request.n}`, look: 'blank', title, caption, label, onpress: send }];
  }

  /** False while the round is going well, since a new number would end it. */
  #isStuck(page: FortView): boolean {
    const stage = fortStageAt(this.#at.play.view, page, this.#at.now);
    return stage === 'refused' || (!page.ballot?.value && stage !== 'propose');
  }

  ask(n: number, covers?: Reach['covers']): void {
    const pages = this.#at.play.view.pages.filter(
      (page) => page === this.#page || (page.order === null && covers?.(page)),
    );
    const to = this.#to;
    const { flooded } = this;
    const isWasted = to.some((one) => one === flooded) && to.length <= quorumOf(this.#at.play.header.armies);
    const move = prepareFor(pages, n, to);
    if (isWasted && !this.#isReminded) this.#remind(m.march_ask_flooded, move);
    else this.#send(move);
  }

  #send(move: Extract<MarchMove, { to: unknown }>): void {
    const { submission } = this.#at;
    const { home } = this;
    const { to } = move;
    if (to.length === 0) submission.remind(m.march_pick_generals);
    else if (to.length > home)
      submission.remind(() => (home === 0 ? m.march_none_home() : m.refusal_too_few_messengers({ home })));
    else submission.submit(move);
  }

  /** A proposal goes to the first majority that promised, unless a road has flooded since. Any other general is one tap away, on their hill. */
  propose(time: string): void {
    const { ballot, view } = this.#page;
    const quorum = quorumOf(view.header.armies);
    const willing = [...(ballot?.replies.values() ?? [])].flatMap(({ kind, from }) => (kind === 'reject' ? [] : from));
    const to = [...willing, ...this.#to, ...acceptorsOf(view.header.armies)]
      .filter((one, i, all) => one !== this.flooded && all.indexOf(one) === i)
      .slice(0, quorum);
    if (ballot === null) return;
    const move = { type: 'accept', fort: this.#at.fort, n: ballot.n, to, value: time } as const;
    if (ballot.value !== null || !this.#holdsBack(move, willing.length, m.march_need_promises)) this.#send(move);
  }

  attack(proof: ChosenEvidence): void {
    const { submission, fort } = this.#at;
    const missing = this.#page.ballot?.value ? m.march_need_acceptances : m.march_need_proposal;
    const move = { type: 'attack', fort, ...proof } as const;
    if (!this.#holdsBack(move, proof.evidence.length, missing)) submission.submit(move);
  }

  /** Blocks a move with too few replies, and says what is missing. A second tap sends it anyway, given at least one reply. */
  #holdsBack(move: MarchMove, have: number, missing: (counts: { have: number; quorum: number }) => string): boolean {
    const quorum = quorumOf(this.#at.play.header.armies);
    if (have >= quorum || (have > 0 && this.#isReminded)) return false;
    this.#remind(() => missing({ have, quorum }), have > 0 ? move : null);
    return true;
  }

  /** Offers a second tap only if `move` would then be sent. */
  #remind(words: () => string, move: MarchMove | null): void {
    const canGo = move !== null && !this.#at.submission.blocks(move) && !('to' in move && move.to.length > this.home);
    this.#at.submission.remind(() => sentences([words(), canGo ? m.march_tap_again() : null]));
    this.#reminder = this.#at.submission.obstacle;
  }

  /** The reminder is still on the screen, so this tap goes ahead in spite of it. */
  get #isReminded(): boolean {
    return this.#reminder !== null && this.#at.submission.obstacle === this.#reminder;
  }
}
