<script lang="ts">
  import { untrack } from 'svelte';
  import type { FilmView, Origin } from '#shared/class/meetings/discussion/discussion.ts';
  import { isFromMarch } from '#shared/class/meetings/discussion/discussion-views.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { openClassGame } from '#client/class/base/open-class-game.ts';
  import DawnFilm from '#client/game/dawn/DawnFilm.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Later from '#client/ui/parts/Later.svelte';
  import { pageProtocol, playableProtocols } from '#client/protocol.ts';
  import type { FullSession } from '#client/replay/viewer/open-session.ts';
  import type { ReplayedGame } from '#client/replay/viewer/game.svelte.ts';
  import { firstPictureIndex, summaryExcerpt } from './shots.ts';

  /** The dawn of the night under discussion. A different game creates a new component. */
  interface Props {
    model: ClassModel;
    film: FilmView;
    /** Null while the answer is hidden. */
    origin: Pick<Origin, 'what' | 'rule'> | null;
  }
  let { model, film, origin }: Props = $props();

  const protocols = playableProtocols();
  const cast = useCast();
  const held = $derived((film.shot ?? 0) - firstPictureIndex(film));
  const page = pageProtocol();
  const dawn = $derived(isFromMarch(film) ? undefined : page.dawn);

  const open = async () => ({ default: await untrack(() => openClassGame(protocols, model, film.session)) });
</script>

<Later part={open}>
  {#snippet children(game: ReplayedGame<FullSession>)}
    {const {
      session: { protocol, index },
      verdict,
      account,
      part,
    } = $derived(game)}
    {#if verdict !== null && account !== null}
      {const whole = $derived(part.summary(account, { cast }))}
      {#snippet board(until: number)}
        {#if dawn && origin === null}
          <dawn.Seat {index} seat={film.seat} {until} />
        {:else if dawn}
          <dawn.Board {index} {verdict} {account} reader={{ cast }} {until} />
        {/if}
      {/snippet}
      <DawnFilm
        setting={index.header}
        {index}
        summary={summaryExcerpt(whole, index, film, origin, cast, protocol.words, dawn !== undefined)}
        board={dawn && board}
        {held}
        secret={origin === null ? film.seat : null}
      />
    {/if}
  {/snippet}
</Later>
