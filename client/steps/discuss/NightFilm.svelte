<script lang="ts">
  import { untrack } from 'svelte';
  import type { FilmView, Origin } from '../../../shared/class/model/discussion.ts';
  import type { Verdict } from '../../../shared/game/verdict.ts';
  import type { SessionIndex } from '../../../shared/replay/session-index.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import DawnFilm from '../../dawn/DawnFilm.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { withRetry } from '../../net/retry-when-busy.ts';
  import { castHere } from '../../parts/cast.ts';
  import Later from '../../parts/Later.svelte';
  import type { PageProtocol } from '../../protocol.ts';
  import { openBody } from '../../replay/open-session.ts';
  import { partOfStory } from './shots.ts';

  /** The dawn of the night under discussion. It has seats and no names. A different game creates a new component. */
  interface Props {
    model: ClassModel;
    protocol: PageProtocol;
    film: FilmView;
    /** Null while the answer is hidden. */
    origin: Pick<Origin, 'what' | 'rule'> | null;
  }
  let { model, protocol, film, origin }: Props = $props();

  /** The film is laid out at this height and then scaled up, so that it can be read from the back of the room. */
  const HEIGHT = 600;

  const cast = castHere();
  const size = $state({ width: 0, height: 0 });
  const scale = $derived(size.height / HEIGHT || 1);
  const held = $derived((film.shot ?? 0) - Number(film.shots[0] === 'opening'));

  async function open() {
    const session = untrack(() => film.session);
    const reply = await withRetry(
      () => model.request('session', { session }),
      (one) => one.ok && one.verdict === null,
    );
    const opened = reply.ok ? await openBody({ kind: 'record', text: reply.text }) : null;
    if (!reply.ok || reply.verdict === null || !opened?.ok || opened.session.kind !== 'record')
      throw new Error(`failed to open game ${session}`);
    return { default: { index: opened.session.index, verdict: reply.verdict.verdict } };
  }
</script>

<div class="screen" bind:clientWidth={size.width} bind:clientHeight={size.height}>
  <h1 class="hidden">{m.discuss_played()}</h1>
  <Later part={open}>
    {#snippet children({ index, verdict }: { index: SessionIndex; verdict: Verdict })}
      {@const whole = protocol.replay.story(verdict, index, { cast, seat: null, red: null })}
      <div style:width="{size.width / scale}px" style:height="{HEIGHT}px" style:scale style:transform-origin="0 0">
        <DawnFilm
          setting={index.header}
          {verdict}
          {index}
          story={partOfStory(protocol.diagram, whole, index, film, origin, cast)}
          {held}
          secret={origin === null ? film.seat : null}
        />
      </div>
    {/snippet}
  </Later>
</div>

<style>
  .screen {
    min-height: 0;
    contain: strict;
  }
</style>
