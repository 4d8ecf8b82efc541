/** Loads a protocol's built-in lessons when a page first asks for one. Both functions are reactive. */
import { SvelteMap } from 'svelte/reactivity';
import { protocolOfLesson } from '../../shared/course/lesson-outlines.ts';
import { lessonWith } from '../../shared/lessons/built-in.ts';
import type { Lesson } from '../../shared/lessons/lesson.ts';
import { protocolIdOf, type Named } from '../../shared/game/protocol-id.ts';
import { isLoaded, loadPart, LOCATED } from '../../shared/protocols.ts';
import { comes } from '../browser/late-page.svelte.ts';

const asked = new Set<string>();
const arrived = new SvelteMap<string, true>();

/** If the lessons aren't here yet, this starts loading them, and keeps trying until they are. */
export function hasLessons(named: Named): boolean {
  const protocol = protocolIdOf(named);
  if (arrived.has(protocol) || isLoaded(named, 'lessons')) return true;
  if (!asked.has(protocol)) void comes(() => loadPart({ protocol }, 'lessons')).then(() => arrived.set(protocol, true));
  asked.add(protocol);
  return false;
}

/** Undefined while it loads, and null if no built-in lesson has this id. */
export function builtInLesson(id: string): Lesson | null | undefined {
  return hasLessons(protocolOfLesson(id)) ? lessonWith(LOCATED, id) : undefined;
}
