/** The title, length and first role of each lesson in the course, so that a page can list lessons without loading them. */
import type { Seat } from '../../engine/game/seats.ts';
import type { Named } from '../../engine/game/protocol-id.ts';

const TWO_PHASE_COMMIT = { protocol: 'two-phase-commit' } as const satisfies { protocol: string };

const OUTLINES = {
  crossing: { title: { en: 'Two officers at the same time', zh: '两个参谋交叉提议' }, minutes: 5, role: 'P1' },
  duel: { title: { en: 'The duel', zh: '决斗' }, minutes: 4, role: 'P1' },
  'five-armies': { title: { en: 'Five armies', zh: '五支蓝军' }, minutes: 6, role: 'P2' },
  'ghost-letter': { title: { en: 'The ghost letter', zh: '迟到的旧信' }, minutes: 5, role: 'P1' },
  'lost-notebook': { title: { en: 'The lost notebook', zh: '丢失的记录本' }, minutes: 5, role: 'A2' },
  'no-general-knows': { title: { en: 'What a general knows', zh: '将军知道什么' }, minutes: 3, role: 'A1' },
  'one-after-another': { title: { en: 'One officer after another', zh: '两个参谋先后提议' }, minutes: 5, role: 'P2' },
  'one-general': { title: { en: 'One general', zh: '一个将军' }, minutes: 3, role: 'A2' },
  'one-officer': { title: { en: 'One officer', zh: '一个参谋' }, minutes: 4, role: 'P1' },
  overtaken: { title: { en: 'A minority is overtaken', zh: '少数派接受的时间被取代' }, minutes: 5, role: 'P2' },
  'red-army': { title: { en: 'You are the red army', zh: '你是红军' }, minutes: 6, role: 'red' },
  retry: { title: { en: 'The same officer tries again', zh: '同一个参谋重试' }, minutes: 5, role: 'P1' },
  'same-raid': { title: { en: 'The same raid under Paxos', zh: '换成 Paxos 再来一次' }, minutes: 4, role: 'P2' },
  'sleeping-officer': { title: { en: 'The sleeping officer', zh: '睡着的参谋' }, minutes: 5, role: 'P1' },
  'stubborn-officer': { title: { en: 'The stubborn officer', zh: '逞英雄的参谋' }, minutes: 6, role: 'P1' },
  'two-armies': { title: { en: 'Two armies', zh: '两军问题' }, minutes: 4, role: 'P1' },
  vanished: { title: { en: 'An officer vanishes', zh: '参谋消失了，另一个接着来' }, minutes: 5, role: 'P2' },

  'all-or-none': {
    ...TWO_PHASE_COMMIT,
    title: { en: 'All or none', zh: '要么都上，要么都撤' },
    minutes: 3,
    role: 'P1',
  },
  'yes-is-a-promise': {
    ...TWO_PHASE_COMMIT,
    title: { en: 'Yes is a promise', zh: '同意就是承诺' },
    minutes: 3,
    role: 'A2',
  },
  'the-notebook': { ...TWO_PHASE_COMMIT, title: { en: 'The notebook', zh: '以记录本为准' }, minutes: 3, role: 'P1' },
  'one-raid': {
    ...TWO_PHASE_COMMIT,
    title: { en: 'One raid, two protocols', zh: '同一场突袭，两种协议' },
    minutes: 3,
    role: 'A2',
  },
} as const;

export type LessonId = keyof typeof OUTLINES;

interface Outline extends Named {
  readonly id: LessonId;
  readonly title: { readonly en: string; readonly zh: string };
  readonly minutes: number;
}

export function lessonOutlineOf(id: LessonId): Outline {
  const outline: Omit<Outline, 'id'> = OUTLINES[id];
  const { protocol, title, minutes } = outline;
  return { id, title, minutes, ...(protocol === undefined ? {} : { protocol }) };
}

export const roleInLesson = (id: LessonId): Seat | 'red' => OUTLINES[id].role;

/** A lesson outside the course is about Paxos. */
export const protocolOfLesson = (id: string): Named =>
  Object.hasOwn(OUTLINES, id) ? lessonOutlineOf(id as LessonId) : {};
