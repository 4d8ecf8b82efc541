<script lang="ts">
  import { writeRecord } from '#shared/engine/game/record.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { endOfMove } from '#shared/engine/replay/steps.ts';
  import type { GameEvent } from '#shared/engine/game/events.ts';
  import { mistakesIn, type PlayerLog } from '#shared/protocols/paxos/replay/retry.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { goToRoom } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { recallName } from '#client/platform/net/credentials.ts';
  import { forksToStart, openFork, type ForkReply } from '#client/platform/net/fork-game.ts';
  import { useShownGame, type ShownGame } from '#client/replay/library/on-screen.ts';
  import { sessionSeats, type Session } from '#client/replay/viewer/open-session.ts';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';

  /**
   * Continues the game on screen with bots. That takes the whole record, so a player who has only their own log retries
   * their mistakes instead. `id` is the session's in the library, if it is stored.
   */
  let { session, id }: { session: Session; id: string | null } = $props();

  const cast = useCast();
  const onScreen = useShownGame();

  /** What was on screen when the dialog was opened. */
  let asked = $state.raw<ShownGame | null>(null);
  /** The seat to play, or null to watch. */
  let seat = $derived<Seat | null>(asked === null || asked.as === 'all' ? null : asked.as);
  let opening = $state(false);
  let refusal = $state.raw<Exclude<ForkReply, { ok: true }> | null>(null);

  async function go({ record: { header, events }, seq }: ShownGame): Promise<void> {
    if (opening) return;
    opening = true;
    refusal = null;
    const end = endOfMove({ events: events as readonly GameEvent[], seqs: events.map((one) => one.seq) }, seq);
    const text = writeRecord({ header, events: events.slice(0, end) });
    const reply = await openFork({ name: recallName() || m.home_player(), seat, text });
    opening = false;
    if (reply.ok) {
      if (seat !== null) forksToStart.add(reply.code);
      await goToRoom(reply.code);
    } else refusal = reply;
  }
</script>

{#if session.kind === 'record'}
  <button class="button" onclick={() => (asked = onScreen())}><Icon name="play" />{m.fork_title()}</button>
{:else if id !== null && mistakesIn(session.log as PlayerLog).length > 0}
  <a class="button" href={withBase(`/replay/${encodeURIComponent(id)}/retry`)}><Icon name="duel" />{m.retry_title()}</a>
{/if}
{#if asked !== null}
  {const from = $derived(asked)}
  <Dialog title={m.fork_title()} onclose={() => (asked = null)}>
    <p>{m.fork_words()}</p>
    <Choice
      legend={m.fork_seat()}
      options={[
        [null, m.fork_watch(), m.fork_hint_watch()],
        ...sessionSeats(session).map((one) => [one, cast.seat(one), m.fork_hint_seat()] as const),
      ]}
      value={seat}
      onchange={(one: Seat | null) => (seat = one)}
    />
    <p class="small quiet">{m.fork_words_bots()}</p>
    <p>
      <button class="button primary" aria-disabled={opening} onclick={() => void go(from)}>
        <Icon name={opening ? 'wait' : 'play'} />{seat === null ? m.fork_go() : m.fork_go_as({ who: cast.seat(seat) })}
      </button>
      <span class="hidden" role="status">{opening ? m.replay_opening() : ''}</span>
    </p>
    {#if refusal !== null}<p class="small fault-text" role="alert">{refusalWords(refusal)}</p>{/if}
  </Dialog>
{/if}
