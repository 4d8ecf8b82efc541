<script lang="ts">
  import { untrack } from 'svelte';
  import { acceptorsOf, isProposer, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
  import { viewAt } from '#shared/engine/game/state.ts';
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { isRequest, type Request } from '#shared/protocols/paxos/letters.ts';
  import { claimOf } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
  import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import { advisedAnswer } from '#shared/protocols/paxos/play/help.ts';
  import { dueMove, prepareNewRound } from '#shared/protocols/paxos/replay/correct-players.ts';
  import { moveAction } from '#shared/protocols/paxos/replay/play-on.ts';
  import type { Board } from '#shared/protocols/paxos/replay/analysis-board.ts';
  import { grantingAnswer, previewOf, refusingAnswer } from '#shared/protocols/paxos/replay/candidate-moves.ts';
  import { m } from '#messages';
  import type { GameAnalysis } from '#client/replay/viewer/analysis.svelte.ts';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { letterLabel, pairSign } from '../../words/letters.ts';

  /** A form for any move of one seat, right or wrong, prefilled with the correct one. A different position creates a new form. */
  const props: { analysis: GameAnalysis; board: Board; seat: Seat } = $props();
  const { analysis, board, seat } = untrack(() => ({ ...props }));

  const KINDS = {
    ...(isProposer(seat)
      ? { prepare: m.if_kind_prepare, accept: m.if_kind_accept, claim: m.if_kind_claim }
      : { write: m.if_kind_write }),
    announce: m.if_kind_announce,
    order: m.if_kind_order,
    hold: m.if_kind_hold,
  };

  const cast = useCast();
  const { header, referee } = board.state;
  const view = viewAt(board, seat);
  const { notebook } = view;
  const letters = [...referee.messages.letters.values()];
  const requests = [...view.received.values()].map(({ letter }) => letter).filter(isRequest);
  const times = [
    ...new Set([...Object.values(header.wishes), ...letters.flatMap((one) => ('value' in one ? one.value : []))]),
  ];
  const known = [...referee.owners.keys()].flatMap((n) => times.map((value) => ({ n, value })));
  const pairs = new Map(
    [...known, ...(notebook.accepted ? [notebook.accepted] : [])].map((one) => [pairSign(one), one]),
  );
  const round = isProposer(seat) ? prepareNewRound(board, seat) : null;
  const due = dueMove(board, seat) ?? round;

  /** A kind of move, or the index of the request to answer. */
  let kind = $state(
    due?.type === 'answer' ? requests.findIndex(({ id }) => id === due.re) : ((due?.type ?? 'write') as string),
  );
  const request = $derived(typeof kind === 'number' ? requests[kind] : undefined);
  let number = $derived(
    String(round === null ? notebook.promised : (kind !== 'prepare' && view.proposer.highest) || round.n),
  );
  let value = $state((due && 'value' in due ? due.value : null) ?? view.header.wish ?? times[0] ?? '');
  let pair = $state(notebook.accepted ? pairSign(notebook.accepted) : '');
  let reply = $derived<string>(
    request && advisedAnswer(view, request.id).reply?.kind === 'reject' ? 'refuse' : 'grant',
  );
  let isWritten = $state(true);
  const omitted = $state<Partial<Record<Seat, boolean>>>({});

  const hasNumber = $derived(kind === 'prepare' || kind === 'accept' || kind === 'claim' || kind === 'write');
  const hasTime = $derived(kind === 'accept' || kind === 'claim' || kind === 'announce' || kind === 'order');
  const addressees = $derived.by((): readonly Seat[] => {
    if (kind === 'announce') return seatsOf(header.armies).filter((one) => one !== seat);
    return kind === 'prepare' || kind === 'accept' ? acceptorsOf(header.armies) : [];
  });

  function answer(asked: Request): PlayerCommand {
    if (reply === 'refuse') return refusingAnswer(board, asked);
    const granted = grantingAnswer(board, asked, pairs.get(pair) ?? null);
    return { ...granted, ...(!isWritten && { entry: {} }), ...(reply === 'none' && { reply: null }) };
  }

  const move = $derived.by((): PlayerCommand | string => {
    if (request) return answer(request);
    const n = Number(/^#?(\d{1,15})$/.exec(plainText(number).trim())?.[1] ?? -1);
    const least = kind === 'write' ? 0 : 1;
    const to = addressees.filter((one) => !omitted[one]);
    if (hasNumber && n < least) return m.if_bad_number({ least });
    if (addressees.length > 0) return to.length > 0 ? ({ type: kind, to, n, value } as PlayerCommand) : m.free_nobody();
    if (kind === 'write') return { type: 'write', entry: { promised: n, accepted: pairs.get(pair) ?? null } };
    return kind === 'claim' ? claimOf(view, n, value) : { type: 'order', value: kind === 'hold' ? null : value };
  });
  const remark = $derived.by(() => {
    if (typeof move === 'string') return move;
    const preview = previewOf(board, seat, move);
    if ('code' in preview) return refusalWords({ ok: false, ...preview });
    return preview.breaks && m.if_breaks({ name: ruleWords(preview.breaks) });
  });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (typeof move !== 'string') void analysis.play(moveAction(seat, move));
  }
</script>

{#snippet mishap(type: 'raid' | 'recover' | 'rain', label: string)}
  <button class="button" type="button" onclick={() => void analysis.play({ type, seat })}>{label}</button>
{/snippet}

<form
  class="stack-2 one-column"
  aria-label={m.if_other_by({ who: cast.label(seat) })}
  onsubmit={submit}
  {@attach (form: HTMLElement) => form.scrollIntoView({ block: 'nearest' })}
>
  <div class="row-2">
    <Badge {seat} />
    <h3 class="heading-3 breaks">{cast.sentence(cast.label(seat))}</h3>
    {#if !view.down}
      <select class="select" aria-label={m.if_move()} bind:value={kind}>
        {#each requests as one, i (i)}<option value={i}>{m.if_kind_answer({ letter: letterLabel(one) })}</option>{/each}
        {#each Object.entries(KINDS) as [one, name] (one)}<option value={one}>{name()}</option>{/each}
      </select>
    {/if}
  </div>
  {#if !view.down}
    <div class="wrap-0-3">
      {#if request}
        <label>
          {m.if_reply()}
          <select class="select" bind:value={reply}>
            <option value="grant">{request.kind === 'prepare' ? m.stamp_promise() : m.stamp_accept()}</option>
            <option value="refuse">{m.stamp_refuse()}</option>
            <option value="none">{m.stamp_silence()}</option>
          </select>
        </label>
      {/if}
      {#if hasNumber}
        <label>
          {kind === 'write' ? m.if_promised() : m.if_number()}
          <input class="select" inputmode="numeric" size="3" bind:value={number} />
        </label>
      {/if}
      {#if hasTime}
        <label>
          {m.if_time()}
          <select class="select" bind:value>
            {#each times as time (time)}<option>{time}</option>{/each}
          </select>
        </label>
      {/if}
      {#if kind === 'write' || (request?.kind === 'prepare' && reply === 'grant')}
        <label>
          {request ? m.if_report() : m.if_accepted()}
          <select class="select" bind:value={pair}>
            <option value="">{m.puzzle_vote_none()}</option>
            {#each pairs.keys() as one (one)}<option>{one}</option>{/each}
          </select>
        </label>
      {/if}
      {#if request && reply !== 'refuse'}
        <label><input class="small-tick-box" type="checkbox" bind:checked={isWritten} />{m.if_written()}</label>
      {/if}
    </div>
    {#if addressees.length > 0}
      <div class="wrap-0-3" role="group" aria-label={m.free_to()}>
        <span class="tap-line" aria-hidden="true">{m.free_to()}</span>
        {#each addressees as one (one)}
          <label>
            <input
              class="small-tick-box"
              type="checkbox"
              bind:checked={() => !omitted[one], (is) => (omitted[one] = !is)}
            />
            {cast.label(one)}
          </label>
        {/each}
      </div>
    {/if}
    <p class="fault-text no-gap" role="status">{remark}</p>
  {/if}
  <div class="wrap-2">
    {#if view.down}
      {@render mishap('recover', m.if_recover())}
    {:else}
      <button class="button primary" aria-disabled={typeof move === 'string'}>{m.if_make()}</button>
    {/if}
    <button class="button" type="button" onclick={() => (analysis.seat = null)}>{m.if_cancel()}</button>
  </div>
  {#if !view.down}
    <div class="wrap-2 ruled">
      {@render mishap('raid', m.if_raid())}
      {#if round === null}{@render mishap('rain', m.if_rain())}{/if}
    </div>
  {/if}
</form>

<style>
  form {
    padding-top: var(--s-2);
  }
  h3 + select {
    flex: 1;
    width: 0;
    min-width: 50%;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    min-height: var(--touch);
  }
</style>
