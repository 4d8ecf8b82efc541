<script lang="ts">
  import { untrack } from 'svelte';
  import { acceptorsOf, isAcceptor, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
  import type { ReplyDraft } from '#shared/protocols/paxos/answer.ts';
  import { isRequest, type Pair } from '#shared/protocols/paxos/letters.ts';
  import { applyNotebookChange, type PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import FreeForm from '#client/game/seat/FreeForm.svelte';
  import Ticks from '#client/game/seat/Ticks.svelte';
  import type { PlayerGame, PaxosSubmitter } from '../player-game.ts';
  import { letterLabel } from '../words/letters.ts';
  import { lettersOf } from './letters.ts';

  /** Any move that the protocol can express, with any number, time and recipients. It starts from `draft`. */
  let { play, submission, draft }: { play: PlayerGame; submission: PaxosSubmitter; draft: PlayerCommand } = $props();

  const NAMES = {
    prepare: m.letter_kind_prepare,
    accept: m.letter_kind_accept,
    claim: m.free_prove,
    answer: m.free_answer,
    write: m.general_write,
    announce: m.announce_heading,
    order: m.order_heading,
  };

  const cast = useCast();

  const letters = $derived(lettersOf(play.view));
  const requests = $derived(letters.filter(isRequest));
  const kinds = $derived.by((): readonly PlayerCommand['type'][] => {
    const own = isAcceptor(play.seat) ? (['answer', 'write'] as const) : (['prepare', 'accept', 'claim'] as const);
    const offered = play.header.letters === 'announcements' ? [] : own;
    return [...offered.filter((type) => type !== 'answer' || requests.length > 0), 'announce', 'order'];
  });

  /** An empty number is null. A pair is absent if both its fields are empty. */
  const fieldsOf = (pair?: Pair | null) => ({ n: pair?.n ?? null, value: pair?.value ?? '' });
  type Fields = ReturnType<typeof fieldsOf>;
  const pairIn = ({ n, value }: Fields): Pair | null => (n === null ? null : { n, value });

  const form = $state(
    untrack(() => {
      const page = applyNotebookChange(play.view.notebook, 'entry' in draft ? draft.entry : {});
      const reply = draft.type === 'answer' ? draft.reply : null;
      return {
        type: draft.type,
        own: { n: 'n' in draft ? draft.n : null, value: ('value' in draft ? draft.value : null) ?? '' },
        to: [...('to' in draft ? draft.to : seatsOf(play.header.armies))] as Seat[],
        evidence: draft.type === 'claim' ? [...draft.evidence] : [],
        re: draft.type === 'answer' ? draft.re : (requests.at(-1)?.id ?? ''),
        promised: page.promised,
        accepted: fieldsOf(page.accepted),
        reply: reply === null ? 'none' : reply.kind === 'reject' ? 'reject' : 'grant',
        report: fieldsOf(reply?.kind === 'promise' ? reply.accepted : null),
        named: reply?.kind === 'reject' ? reply.promised : page.promised,
      };
    }),
  );

  const isPrepare = $derived(play.view.received.get(form.re)?.letter.kind === 'prepare');
  const recipients = $derived<readonly Seat[]>(
    form.type === 'announce'
      ? seatsOf(play.header.armies).filter((seat) => seat !== play.seat)
      : acceptorsOf(play.header.armies),
  );

  function replyOf(): ReplyDraft | null {
    if (form.reply === 'reject') return { kind: 'reject', promised: form.named };
    if (form.reply === 'none') return null;
    return isPrepare ? { kind: 'promise', accepted: pairIn(form.report) } : { kind: 'accepted' };
  }

  function commandOf(): PlayerCommand {
    const { type } = form;
    const n = form.own.n ?? 0;
    const { value } = form.own;
    const to = recipients.filter((seat) => form.to.includes(seat));
    const entry = { promised: form.promised, accepted: pairIn(form.accepted) };
    switch (type) {
      case 'prepare':
        return { type, to: to.filter(isAcceptor), n };
      case 'accept':
        return { type, to: to.filter(isAcceptor), n, value };
      case 'claim':
        return { type, n, value, evidence: [...form.evidence] };
      case 'announce':
        return { type, to, value };
      case 'order':
        return { type, value: value === '' ? null : value };
      case 'write':
        return { type, entry };
      case 'answer':
        return { type, re: form.re, entry, reply: replyOf() };
    }
  }

  function submit(): void {
    const command = commandOf();
    if ('to' in command && command.to.length === 0) submission.remind(m.free_nobody);
    else submission.submit(command);
  }

  function nameOf(id: string): string {
    const letter = play.view.received.get(id)?.letter;
    return letter === undefined
      ? ''
      : m.board_letter_from({ who: cast.label(letter.from), letter: letterLabel(letter) });
  }
</script>

{#snippet number(label: string, fields: Fields, required: boolean)}
  <label>{label}<input class="select" type="number" min="1" {required} bind:value={fields.n} /></label>
{/snippet}
{#snippet time(label: string, fields: Fields, required: boolean)}
  <label>{label}<input class="select" type="time" {required} bind:value={fields.value} /></label>
{/snippet}

<FreeForm
  kinds={kinds.map((type) => [type, NAMES[type]()] as const)}
  bind:kind={form.type}
  {submission}
  onsubmit={submit}
>
  {#if form.type === 'answer'}
    <label>
      {m.free_letter()}
      <select class="select" bind:value={form.re}>
        {#each requests as { id } (id)}<option value={id}>{nameOf(id)}</option>{/each}
      </select>
    </label>
  {/if}
  {#if form.type === 'answer' || form.type === 'write'}
    <label>{m.free_promised()}<input class="select" type="number" min="0" required bind:value={form.promised} /></label>
    {@render number(m.free_accepted_number(), form.accepted, form.accepted.value !== '')}
    {@render time(m.free_accepted_time(), form.accepted, form.accepted.n !== null)}
  {:else}
    {#if form.type !== 'announce' && form.type !== 'order'}{@render number(m.free_number(), form.own, true)}{/if}
    {#if form.type === 'order'}
      {@render time(m.free_order_time(), form.own, false)}
    {:else if form.type !== 'prepare'}
      {@render time(m.free_time(), form.own, true)}
    {/if}
    {#if form.type === 'claim'}
      <Ticks
        legend={m.free_evidence()}
        options={letters.map(({ id }) => id)}
        name={nameOf}
        bind:ticked={form.evidence}
      />
    {:else if form.type !== 'order'}
      <Ticks legend={m.free_to()} options={recipients} name={cast.label} bind:ticked={form.to} />
    {/if}
  {/if}
  {#if form.type === 'answer'}
    <label>
      {m.desk_reply()}
      <select class="select" bind:value={form.reply}>
        <option value="grant">{isPrepare ? m.stamp_promise() : m.stamp_accept()}</option>
        <option value="reject">{m.stamp_refuse()}</option>
        <option value="none">{m.stamp_silence()}</option>
      </select>
    </label>
    {#if form.reply === 'reject'}
      <label>{m.free_named()}<input class="select" type="number" min="0" required bind:value={form.named} /></label>
    {:else if form.reply === 'grant' && isPrepare}
      {@render number(m.free_report_number(), form.report, form.report.value !== '')}
      {@render time(m.free_report_time(), form.report, form.report.n !== null)}
    {/if}
  {/if}
</FreeForm>
