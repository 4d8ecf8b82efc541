/** What happened in the demonstration's class before the visitor came. Its students are those of `DEMO_STUDENTS`, in that order. */
import type { Task } from '#shared/class/homework/homework.ts';
import { masterySet, questionSet } from '#shared/class/homework/task-presets.ts';
import { AGENDAS, BATTLE_AGENDAS, presetAgendas, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { raft } from '#shared/protocols/raft/index.ts';
import type { Habit } from '#shared/simulation/habits.ts';
import { readMessages, type LessonText } from '../message-catalogue.ts';

export interface StudentWeek {
  readonly habit: Habit;
  readonly isAbsent?: true;
  /** How far they have got with the week's homework. By default, they have finished it. */
  readonly homework?: 'begun' | 'not begun';
}

const sound = { habit: 'correct' } as const;
const careless = { habit: 'slips' } as const;
const begun = { homework: 'begun' } as const;
const notBegun = { homework: 'not begun' } as const;

/** Five students keep a misconception, which they still show in the third meeting, and six lose one. */
export const STUDENT_WEEKS: readonly (readonly [StudentWeek, StudentWeek])[] = [
  [sound, sound], // Ada
  [careless, sound], // Ben
  [{ habit: 'keeps-own' }, { habit: 'keeps-own', ...begun }], // Cem
  [sound, sound], // Dara
  [{ habit: 'promising' }, { habit: 'promising', ...begun }], // Eli
  [{ habit: 'promising' }, sound], // Fay
  [careless, { ...careless, ...notBegun }], // Gus
  [{ habit: 'accepting' }, sound], // Hana
  [sound, { ...sound, ...notBegun }], // Ivo
  [{ habit: 'choosing' }, sound], // Jun
  [{ habit: 'keeps-own' }, { habit: 'keeps-own', ...notBegun }], // Kai
  [sound, sound], // Lea
  [{ habit: 'guesser' }, careless], // Mei
  [{ ...careless, isAbsent: true }, sound], // Nia
  [{ habit: 'majorities' }, sound], // Omar
  [careless, { ...sound, ...begun }], // Pia
  [sound, sound], // Quinn
  [{ habit: 'knowing' }, sound], // Ravi
  [{ habit: 'keeps-own' }, { habit: 'keeps-own', ...begun }], // Sam
  [{ habit: 'reporting' }, sound], // Tara
  [careless, sound], // Uma
  [
    { ...careless, ...notBegun },
    { ...careless, ...notBegun, isAbsent: true },
  ], // Vik
  [careless, careless], // Wen
  [{ habit: 'accepting' }, { habit: 'accepting', ...begun }], // Zoe
];

export const CLASS_NAME: LessonText = { en: 'Distributed Systems', zh: '分布式系统' };

const namesIn = (language: keyof LessonText): string => readMessages(language)['rehearsal_names'] ?? '';

/** Separated by spaces. */
export const NAMES: LessonText = { en: namesIn('en'), zh: namesIn('zh') };

/** The part before the @ of each student's e-mail address. */
export const MAILBOXES: LessonText = {
  en: 'ada ben cem dara eli fay gus hana ivo jun kai lea mei nia omar pia quinn ravi sam tara uma vik wen zoe',
  zh: 'an bai chen ding fang gao he huang jiang li lin liu luo ma sun tang tian wang wu xia xu yang zhang zhou',
};

export interface StoryMeeting {
  readonly topic: LessonText;
  readonly protocol: string;
  readonly steps: readonly MeetingStep[];
}

const BATTLES = BATTLE_AGENDAS[50];
const MARCH = presetAgendas(paxos.outline, 1).find(({ length }) => length === AGENDAS[50].length) ?? [];

/** One for each week. The first two are past, and the visitor teaches the third. */
export const MEETINGS: readonly StoryMeeting[] = [
  { topic: { en: 'Promises and proposals', zh: '承诺与提案' }, protocol: 'paxos', steps: BATTLES },
  { topic: { en: 'Why a chosen value stays', zh: '选定的值为何不再改变' }, protocol: 'paxos', steps: BATTLES },
  { topic: { en: 'Paxos under attack', zh: '经受攻击的 Paxos' }, protocol: 'paxos', steps: BATTLES },
  { topic: { en: 'From one value to a log', zh: '从单个值到日志' }, protocol: 'paxos', steps: MARCH },
  { topic: { en: 'Raft', zh: 'Raft' }, protocol: 'raft', steps: presetAgendas(raft.outline)[0] ?? [] },
];

export interface StoryHomework {
  readonly title: LessonText;
  readonly task: Extract<Task, { kind: 'questions' }>;
  /** From its meeting to its deadline. */
  readonly days: number;
}

/** One for each past week. The second is still open when the visitor comes. */
export const HOMEWORK: readonly StoryHomework[] = [
  { title: { en: 'The rules of Paxos', zh: 'Paxos 的规则' }, task: questionSet(CONCEPTS), days: 6 },
  { title: { en: 'Master the concepts', zh: '掌握各个概念' }, task: masterySet(CONCEPTS), days: 9 },
];
