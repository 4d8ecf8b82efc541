/** Names stored games after their lesson. The built-in lessons are large, so they are loaded only when needed. */
import type { Text } from '#shared/learning/lessons/lesson.ts';
import type { LessonView } from '#shared/wire/room-view.ts';
import type { Library } from './library.ts';
import { sessionOf } from './session-summary.ts';
import type { SessionSummary } from './stored-session.ts';
import { protocolOfLesson } from '#shared/learning/course/lesson-outlines.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { Lessons } from '#shared/learning/lessons/part.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';

type LessonSources = readonly { readonly outline: Outline; readonly live: Lazy<{ readonly lessons?: Lessons }> }[];

export async function lastLessonTitle(protocols: LessonSources, lesson: LessonView | null): Promise<Text | null> {
  if (lesson === null || lesson.played === null) return null;
  return lesson.own?.id === lesson.played ? lesson.own.title : builtInTitle(protocols, lesson.played);
}

/**
 * Adds the lesson's title to a stored game that doesn't say whether it has one. A record names its lesson in its header.
 * A player's own log doesn't, so it takes the title of the same game's record, if that is stored too.
 */
export async function withLessonTitle(
  protocols: LessonSources,
  library: Library,
  card: SessionSummary,
): Promise<SessionSummary> {
  const mayHaveLesson = card.origin === 'file' || card.about?.codes.includes(card.name) === true;
  if (card.lesson !== undefined || !mayHaveLesson) return card;
  const record = await library.find(card.seat === null ? card.id : sessionOf(card));
  const kept = card.seat === null || record === null ? record : await library.find(card.id);
  if (record?.body.kind !== 'record' || kept === null) return card;
  const { text } = record.body;
  try {
    const { lesson } = JSON.parse(text.slice(0, text.indexOf('\n'))) as { readonly lesson?: unknown };
    const titled = { ...card, lesson: typeof lesson === 'string' ? await builtInTitle(protocols, lesson) : null };
    await library.keep({ card: titled, body: kept.body });
    return titled;
  } catch {
    // The record is damaged, or the lessons can't be fetched now. The game keeps its room's name.
    return card;
  }
}

export async function builtInTitle(protocols: LessonSources, id: string): Promise<Text | null> {
  const { lessons } = await protocolIn(protocols, protocolOfLesson(id)).live.load();
  return lessons?.builtIn.find((lesson) => lesson.id === id)?.title ?? null;
}
