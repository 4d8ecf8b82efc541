<script lang="ts">
  import type { Snippet } from 'svelte';
  import { SPEEDS } from '#shared/engine/room/settings.ts';
  import type { Refused } from '#shared/wire/refusal.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import MoreMenu from '../../base/parts/MoreMenu.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  interface Props {
    cards: readonly RoomCardModel[];
    /** Set when controlling all rooms: extra items for a menu that then holds every control except pause. */
    menu?: Snippet;
    /** False while the step's games aren't running. Only the items of `menu` are then shown. */
    isOn?: boolean;
    ends?: boolean;
    /** A pause also keeps the rooms that are between two nights or battles from starting the next. */
    nights?: { readonly held: boolean; readonly hold: (on: boolean) => void } | undefined;
  }
  let { cards, menu, isOn = true, ends = false, nights }: Props = $props();

  const DAWN_MS = 60_000;
  /** People can't keep up with more, so higher speeds are listed only on request. */
  const FASTEST_USUAL = 2;

  let listsAll = $state(false);
  let isJustListed = $state(false);
  let failures = $state.raw<readonly (readonly [room: number, refusal: Refused])[]>([]);

  const playing = $derived(cards.filter(({ model }) => model.view?.phase === 'playing'));
  const running = $derived(playing.filter(({ model }) => model.view?.game?.running === true));
  const paused = $derived(playing.filter((card) => !running.includes(card)));
  const beforeDawn = $derived(playing.filter(({ model }) => model.ends === null));
  const speeds = $derived([...new Set(cards.flatMap(({ model }) => model.view?.game?.speed ?? []))]);
  const current = $derived(speeds.length > 1 ? '' : String(speeds[0] ?? 1));
  const offered = $derived(SPEEDS.filter((speed) => listsAll || speed <= Math.max(FASTEST_USUAL, ...speeds)));
  const allPaused = $derived((paused.length > 0 || nights?.held === true) && running.length === 0);

  async function each(some: readonly RoomCardModel[], act: (room: RoomModel) => Promise<Refused | null>) {
    const replies = await Promise.all(some.map(async ({ number, model }) => [number, await act(model)] as const));
    failures = replies.flatMap(([number, refusal]) => (refusal === null ? [] : [[number, refusal] as const]));
  }

  const rule = (some: readonly RoomCardModel[], type: 'pause' | 'resume' | 'end') =>
    void each(some, (room) => room.rule({ type }));
  function setPaused(on: boolean): void {
    nights?.hold(on);
    rule(on ? running : paused, on ? 'pause' : 'resume');
  }
  const callDawn = () =>
    void each(beforeDawn, (room) => room.rule({ type: 'dawn', within: room.view?.settings?.dawn ?? DAWN_MS }));

  function setSpeed(list: HTMLSelectElement): void {
    const { value } = list;
    isJustListed = value === 'more';
    if (isJustListed) {
      listsAll = true;
      list.value = current;
    }
    const speed = SPEEDS.find((one) => String(one) === value);
    if (speed !== undefined) void each(cards, (room) => room.arrange({ type: 'speed', speed }));
  }
</script>

{#snippet others()}
  <label class="row-2 spread">
    {m.board_speed()}
    <select class="select" value={current} onchange={({ currentTarget }) => setSpeed(currentTarget)}>
      {#if speeds.length > 1}<option value="">{m.board_speed_mixed()}</option>{/if}
      {#each offered as speed (speed)}<option value={String(speed)}>{m.replay_times({ speed })}</option>{/each}
      {#if offered.length < SPEEDS.length}<option value="more">{m.board_speed_more()}</option>{/if}
    </select>
  </label>
  {#if isJustListed}<span class="small muted" role="status">{m.board_speed_listed()}</span>{/if}
  {#if ends && playing.length > 0}
    <button class="button" aria-disabled={beforeDawn.length === 0} onclick={callDawn}>{m.board_dawn()}</button>
    <SureButton sure={m.board_end_sure({ count: playing.length })} onsure={() => rule(playing, 'end')}>
      {m.board_end()}
    </SureButton>
  {/if}
{/snippet}

<div class="line-2" role="group" aria-label={m.board_controls()}>
  {#if menu && isOn}
    <button
      class="button"
      aria-disabled={playing.length === 0 && nights === undefined}
      onclick={({ detail }) => detail > 1 || setPaused(!allPaused)}
    >
      <Icon name={allPaused ? 'play' : 'pause'} />{allPaused ? m.board_resume() : m.board_pause()}
    </button>
    {#if (paused.length > 0 || nights?.held === true) && !allPaused}
      <button class="button" onclick={() => setPaused(false)}><Icon name="play" />{m.board_resume()}</button>
    {/if}
  {/if}
  {#if menu}
    <MoreMenu label={m.board_more()}>{#if isOn}{@render others()}{/if}{@render menu()}</MoreMenu>
  {:else}
    {@render others()}
  {/if}
  {#each failures as [number, refusal] (number)}
    <p class="fault-text" role="alert">{m.board_failed_room({ number, reason: refusalWords(refusal) })}</p>
  {/each}
</div>
