/** Loads what a page needs to generate and show one protocol's questions. */
import { SvelteMap } from 'svelte/reactivity';
import { protocolIdOf, type Named } from '../../shared/game/protocol-id.ts';
import { loadPart, LOCATED } from '../../shared/protocols.ts';
import { protocolOfTopic, type Concept } from '../../shared/questions/concepts.ts';
import { loadedPart, pagePart } from '../protocols.ts';
import type { Presenter } from './presenter.ts';

const presenters = new SvelteMap<string, Presenter>();

/** Enough for questions that the server has generated. It fits `Later`'s `part`. */
export async function loadPresenter(named: Named): Promise<{ default: Presenter }> {
  const part = await pagePart(named, 'questions');
  presenters.set(protocolIdOf(named), part.default);
  return part;
}

/** After this, `generateQuestion` works for the protocol too. It fits `Later`'s `part`. */
export async function loadQuestions(named: Named): Promise<{ default: Presenter }> {
  const [part] = await Promise.all([loadPresenter(named), loadPart(named, 'questions')]);
  return part;
}

/** Reactive. If the presenter isn't loaded yet, this starts loading it, and `PositionView` reports a failure. */
export function presenterOf(concept: Concept): Presenter | undefined {
  const named = { protocol: protocolOfTopic(LOCATED, concept).outline.id };
  const presenter = presenters.get(named.protocol) ?? loadedPart(named, 'questions');
  if (presenter === undefined) loadPresenter(named).catch(() => undefined);
  return presenter;
}
