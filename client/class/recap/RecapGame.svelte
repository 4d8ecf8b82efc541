<script lang="ts">
  import { instanceId, splitInstanceId } from '#shared/engine/judge/instances.ts';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import type { RecapGame } from '#shared/wire/recap-view.ts';
  import { m } from '#messages';
  import { playableProtocols } from '../../protocol.ts';
  import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import PicturePicker from '../../replay/viewer/PicturePicker.svelte';
  import Fault from '../../ui/parts/Fault.svelte';
  import Later from '../../ui/parts/Later.svelte';
  import WithViewer from '../../ui/parts/WithViewer.svelte';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { dashboardProtocols } from '../base/class-protocols.ts';
  import { hidden } from '../base/hidden.svelte.ts';
  import { openClassGame } from '../base/open-class-game.ts';
  import { providedReplays } from '../base/replays.ts';
  import { deleteGame, fetchGame } from '../meetings/games/fetch-game.ts';
  import GameMenu from '../meetings/games/GameMenu.svelte';
  import type { Debrief } from './model/debrief.svelte.ts';
  import type { RecapTarget } from './model/target.ts';
  import type { RecapState } from './model/recap-state.svelte.ts';
  import RecapPlayer from './RecapPlayer.svelte';
  import { gameWords, resultWords } from './model/words.ts';
  import type { WrongMoveWords } from './model/wrong-moves.svelte.ts';
  import type { FullSession } from '../../replay/viewer/open-session.ts';

  /** The game under a recap's playhead, which is the only one that is fetched. */
  interface Props extends DashboardProps {
    shown: RecapState;
    debrief: Debrief;
    target: RecapTarget;
    game: RecapGame;
    wordsOf: WrongMoveWords;
    onlead: (session: string, from?: DebriefPosition) => void;
    /** Called before the full replay or a presentation replaces the recap. */
    onleave: () => void;
  }
  let { model, view, shown, debrief, target, game, wordsOf, onlead, onleave }: Props = $props();

  const uid = $props.id();
  const viewers = playableProtocols();
  const protocols = dashboardProtocols();
  const replays = providedReplays();
  const id = $derived(target.session);
  const name = $derived(gameWords(game));
  const played = $derived(view.played.find(({ session }) => session === game.session));
  let player = $state<{ here: () => Record<'at' | 'before', DebriefPosition> }>();
  let error = $state<string | null>(null);

  async function openFull(): Promise<void> {
    onleave();
    error = (await replays(id)?.(player?.here().at.seq ?? 0)) ?? null;
  }

  function lead(): void {
    onleave();
    onlead(id, player?.here().before);
  }

  async function remove(): Promise<void> {
    error = (await deleteGame(model.request, view.code, game)) ? null : m.keep_not_deleted({ games: name });
  }
</script>

<section class="card whole-names" aria-labelledby={uid}>
  <header class="line-1-2">
    <h3 class="heading-3" id={uid}>{name}</h3>
    {#if game.instances !== undefined}
      <select
        class="select"
        aria-label={m.fort_label()}
        bind:value={
          () => splitInstanceId(id).instance,
          (fort: number | null) => (shown.target = { session: instanceId(game.session, fort) })
        }
      >
        {#each game.instances as [fort] (fort)}<option value={fort}>{m.recap_fort({ fort })}</option>{/each}
      </select>
    {/if}
    {#if !hidden.outcomes}
      <b class={['small', { 'fault-text': game.result === 'broken' }]}>
        {resultWords(game.result)}
      </b>
    {/if}
    <PicturePicker bind:shown={shown.picture} roomy={false} />
    <div class="acts line-0">
      <button class="button plain" onclick={() => void openFull()}>{m.recap_full_replay()}</button>
      {#if !view.otherSection}<button class="button plain" onclick={lead}>{m.recap_present()}</button>{/if}
      {#if played !== undefined}
        <!-- The next game mustn't find Delete still open. -->
        {#key game.session}
          <GameMenu
            {name}
            students={null}
            fetch={() => fetchGame(protocols, model.request, played)}
            ondelete={model.may('co-instructor') ? () => void remove() : null}
          />
        {/key}
      {/if}
    </div>
    <Fault of={error} />
  </header>
  {#key id}
    <Later part={async () => ({ default: await openClassGame(viewers, model, id) })}>
      {#snippet children(replayed: ReplayedGame<FullSession>)}
        <WithViewer of={replayed.setting}>
          <RecapPlayer
            bind:this={player}
            {shown}
            {debrief}
            {target}
            {wordsOf}
            game={replayed}
            names={shown.namesIn(game)}
          />
        </WithViewer>
      {/snippet}
    </Later>
  {/key}
</section>

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    overflow: clip;
  }
  header {
    --touch: 2.25rem;
    row-gap: 0;
    padding: 2px var(--s-1) 2px var(--s-3);
    border-bottom: 1px solid var(--edge);
  }
  .acts :global(.plain) {
    padding-inline: var(--s-2);
  }
</style>
