<script lang="ts">
  import { untrack } from 'svelte';
  import type { FilmView, Origin } from '../../../../shared/class/model/discussion.ts';
  import { isFromMarch } from '../../../../shared/class/questions/discussion-views.ts';
  import type { Verdict } from '../../../../shared/engine/game/verdict.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { fetchSession } from '../../model/replays.ts';
  import DawnFilm from '../../../game/dawn/DawnFilm.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { DawnBattle } from '../../../ui/board/battle.ts';
  import { useCast } from '../../../ui/parts/cast.ts';
  import Later from '../../../ui/parts/Later.svelte';
  import { pageProtocol, playableProtocols } from '../../../protocol.ts';
  import { openRecord, type FullSession } from '../../../replay/viewer/open-session.ts';
  import { replayPartOf } from '../../../replay/viewer/replay-part.ts';
  import { firstPictureIndex, storyExcerpt } from './shots.ts';

  /** The dawn of the night under discussion. It has seats and no names. A different game creates a new component. */
  interface Props {
    model: ClassModel;
    film: FilmView;
    /** Null while the answer is hidden. */
    origin: Pick<Origin, 'what' | 'rule'> | null;
  }
  let { model, film, origin }: Props = $props();

  const protocols = playableProtocols();
  /** The film is laid out at this height and then scaled up, so that it can be read from the back of the room. */
  const HEIGHT = 600;

  const cast = useCast();
  const size = $state({ width: 0, height: 0 });
  const scale = $derived(size.height / HEIGHT || 1);
  const held = $derived((film.shot ?? 0) - firstPictureIndex(film));
  const page = pageProtocol();
  const dawn = $derived(isFromMarch(film) ? undefined : page.dawn);

  async function open() {
    const session = untrack(() => film.session);
    const reply = await fetchSession(model.request, session);
    const opened = reply.ok ? await openRecord(protocols, reply.text) : null;
    if (!reply.ok || reply.verdict === null || !opened?.ok) throw new Error(`failed to open game ${session}`);
    return { default: { session: opened.session, verdict: reply.verdict.verdict } };
  }
</script>

<div class="screen" bind:clientWidth={size.width} bind:clientHeight={size.height}>
  <h1 class="hidden">{m.discuss_played()}</h1>
  <Later part={open}>
    {#snippet children({ session: { protocol, index }, verdict }: { session: FullSession; verdict: Verdict })}
      {@const part = replayPartOf(protocol)}
      {@const account = part.account(verdict, index)}
      {@const whole = part.story(account, { cast })}
      {#snippet board(until: number, battle: DawnBattle | null)}
        {#if dawn && origin === null}<dawn.Seat {index} seat={film.seat} {until} />
        {:else if dawn}<dawn.Board {index} {verdict} {account} reader={{ cast }} {until} {battle} />{/if}
      {/snippet}
      <div style:width="{size.width / scale}px" style:height="{HEIGHT}px" style:scale style:transform-origin="0 0">
        <DawnFilm
          setting={index.header}
          {index}
          story={storyExcerpt(whole, index, film, origin, cast, protocol.words, dawn !== undefined)}
          board={dawn && board}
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
