import type { SceneStep } from '#shared/protocols/paxos/play/scene/scene.ts';
import type { LetterKind } from '#shared/protocols/paxos/letters.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { m } from '#messages';
import { seatLabel } from '#client/ui/words/seats.ts';
import { kindWords } from '../../words/letters.ts';
import { ruleWords, conceptWords } from '#client/ui/words/by-id.ts';

type Options<Value extends string = string> = readonly (readonly [value: Value, words: string])[];

export function seatOptions(seats: readonly Seat[]): Options {
  return seats.map((seat) => [seat, seatLabel(seat)]);
}

export function seatOptionsWithAny(armies: number): Options {
  return [['', m.own_moment_anyone()], ...seatOptions(seatsOf(armies))];
}

const LETTERS: readonly LetterKind[] = ['prepare', 'promise', 'accept', 'accepted', 'reject', 'announce'];

export function anyLetter(): Options {
  return [['', m.own_moment_any()], ...LETTERS.map((kind) => [kind, kindWords(kind)] as const)];
}

export function ruleOptions(rules: readonly RuleId[]): Options<RuleId> {
  return rules.map((rule) => [rule, m.lesson_cites({ rule, name: ruleWords(rule) })]);
}

/** Each begins with the step's name in the file, which fault messages use. */
export function stepOptions(): Options {
  return Object.entries({
    prepare: m.own_step_prepare(),
    accept: m.own_step_accept(),
    claim: m.own_step_claim(),
    order: m.own_step_order(),
    announce: m.own_step_announce(),
    confirm: m.own_step_confirm(),
    ask: m.own_step_ask(),
    play: m.own_step_play(),
    rain: m.own_step_rain(),
    raid: m.own_step_raid(),
    recover: m.own_step_recover(),
    release: m.own_step_release(),
  } satisfies Record<SceneStep['do'], string>);
}

export function topicOptions(): Options {
  return [
    ['is-chosen', m.question_ask_is_chosen()],
    ['is-open', m.own_topic_is_open()],
    ['two-generals', m.own_topic_two_generals()],
    ...CONCEPTS.map((concept) => [concept, conceptWords(concept)] as const),
    ['counting', m.own_topic_counting()],
    ['memory', m.own_topic_memory()],
  ];
}
