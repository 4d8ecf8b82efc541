<script lang="ts">
  import { untrack } from 'svelte';
  import type { GameHeader } from '#shared/engine/game/header.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
  import type { ScreenReport } from '#shared/wire/class-view.ts';
  import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
  import { m } from '#messages';
  import { providePresence } from '#client/ui/board/absence.ts';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import { seatNamesOf } from '#client/ui/words/named-cast.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { WrongMove } from '#client/ui/words/wrong-move.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  /** Mirrors a player's seat in a running game, using their own desk and log. Recreate it for another game or seat. */
  interface Props {
    model: ClassModel;
    card: RoomCardModel;
    session: string;
    seat: Seat;
    screen: ScreenReport | undefined;
    marked: WrongMove | undefined;
  }
  let { model, card, session, seat, screen, marked }: Props = $props();

  const { protocol, model: room } = untrack(() => card);
  provideCast(
    () => card.summary ?? {},
    () => (card.view === null ? new Map() : seatNamesOf(card.view)),
  );
  providePresence(() => card.view?.seats ?? []);

  let game = $state.raw<{ readonly header: GameHeader; readonly play: LivePlayerGame }>();
  let failure = $state<string>();
  let taken = 0;

  function catchUp({ header, play }: NonNullable<typeof game>): void {
    const events = room.watch?.header.id === header.id ? room.watch.game.seen.map(({ event }) => event) : [];
    const news = perspectiveOf({ protocol, header, events }, seat).events.slice(taken);
    taken += news.length;
    if (news.length > 0) untrack(() => play.take(news));
  }

  // A watcher's header lacks the seats' secrets, such as an officer's own time. The record's has them.
  void untrack(() => model.request('session', { session })).then((reply) => {
    if (!reply.ok) {
      failure = refusalWords(reply);
      return;
    }
    const header = JSON.parse(reply.text.split('\n', 1).join('')) as GameHeader;
    game = { header, play: new LivePlayerGame(protocol.playerHeader(header, seat), seat, protocol) };
  });
  $effect.pre(() => game && catchUp(game));
</script>

<div class="mirror">
  {#if game === undefined}
    <p class="waiting-note" role="status">{failure ?? m.board_entering()}</p>
  {:else}
    {const { play } = $derived(game)}
    <WithProtocol of={play.header}>
      {#snippet children({ desk: Desk })}
        <Desk
          {play}
          {room}
          act={() => Promise.resolve(null)}
          now={room.now}
          connected
          paused={card.summary?.phase === 'paused'}
          lesson={room.lesson}
          reported={screen?.session === session ? screen : undefined}
          {marked}
          isMirror
        />
      {/snippet}
    </WithProtocol>
  {/if}
</div>

<style>
  .mirror {
    height: clamp(30rem, 100dvh - 9rem, 38rem);
    border: 1px solid var(--edge);
    background: var(--paper);
  }
</style>
