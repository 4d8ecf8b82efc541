<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplyDraft } from '#shared/protocols/paxos/answer.ts';
  import { samePair, type Pair, type Request } from '#shared/protocols/paxos/letters.ts';
  import type { Notebook as Page } from '#shared/protocols/paxos/notebook.ts';
  import { applyNotebookChange, type PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
  import Notebook, { type Line } from '#client/ui/board/Notebook.svelte';
  import OpenLetter from '#client/ui/board/OpenLetter.svelte';
  import Stamp from '#client/ui/board/Stamp.svelte';
  import { m } from '#messages';
  import type { MoveDrafts } from '#client/game/seat/drafts.svelte.ts';
  import Panels from '#client/game/seat/Panels.svelte';
  import Row from '#client/game/seat/Row.svelte';
  import type { PlayerGame, PaxosSubmitter } from '../player-game.ts';
  import { ballotLabel, kindWords, pairSign, requestWords } from '../words/letters.ts';
  import {
    REPORT_KEYS,
    reportOptionsOf,
    reportWords,
    rowStep,
    draftedReplyFor,
    type Progress,
    type ReportOption,
  } from './general.ts';

  /** A general's open letter beside the notebook. What is written counts once the answer is stamped. */
  interface Props {
    play: Pick<PlayerGame, 'view' | 'notebooks'>;
    letter: Request | null;
    submission: Pick<PaxosSubmitter, 'pending' | 'submit' | 'remind' | 'dismiss'>;
    drafts: MoveDrafts;
    /** A battle's stamps write and reply at once, so they are the caller's `children`. */
    isOneTap?: boolean;
    offersSilence: boolean;
    /** The move that a hint points at. Its controls are highlighted. */
    shown: PlayerCommand | null;
    progress?: Progress | null;
    onaside: (id: string) => void;
    /** On the march: the letter's writer if it isn't the seat's player, the notebook's page, and how the reply travels. */
    sender?: string | undefined;
    heading?: string;
    post?: Snippet | undefined;
    /** While no letter is open, these snippets replace the letter and its stamps. */
    instead: Snippet;
    children: Snippet;
  }
  let {
    play,
    letter,
    submission,
    drafts,
    isOneTap = false,
    offersSilence,
    shown,
    progress = null,
    onaside,
    sender,
    heading,
    post,
    instead,
    children,
  }: Props = $props();

  /** The letter that the player has tried to promise without a report. */
  let unreported = $state<string>();

  const notebook = $derived(play.view.notebook);
  const sheet = $derived(draftedReplyFor(drafts, play.view, letter));
  const right = $derived(shown?.type === 'answer' && shown.re === letter?.id ? shown : null);
  const due = $derived(applyNotebookChange(notebook, right?.entry ?? {}));
  const written = $derived(applyNotebookChange(notebook, sheet.entry));
  /** An accept's number has to be written separately only if it raises the promise. */
  const fillsBoth = $derived(letter?.kind === 'accept' && letter.n > notebook.promised);
  const reports = $derived(reportOptionsOf(play.view));

  const isRight = (report: Pair | null): boolean =>
    right?.reply?.kind === 'promise' && samePair(right.reply.accepted, report);

  function lineOf(label: string, read: (page: Page) => string): Line {
    const entry = read(written);
    return { label, entry, struck: [...play.notebooks.map(read)].findLast((earlier) => earlier !== entry) };
  }

  function draft(part: keyof Page | 'report', value: string | undefined): void {
    if (submission.pending) return;
    submission.dismiss();
    drafts.set({ [`${letter?.id} ${part}`]: value });
  }

  function answer({ id }: Request, reply: ReplyDraft | null, entry = sheet.entry): void {
    if (submission.pending) return;
    if (reply === null && Object.keys(entry).length === 0) onaside(id);
    else submission.submit({ type: 'answer', re: id, entry, reply });
  }

  function grant(request: Request, { report } = sheet): void {
    if (request.kind === 'accept') answer(request, { kind: 'accepted' });
    else if (report === undefined) {
      if (progress?.current !== 'write') unreported = request.id;
      submission.remind(
        progress?.current === 'write' ? () => m.desk_write_first({ n: request.n }) : m.desk_enclose_first,
      );
    } else answer(request, { kind: 'promise', accepted: report });
  }

  /** A refusal changes nothing, so it rubs out what was written for this letter. */
  function refuse(request: Request): void {
    for (const part of ['promised', 'accepted', 'report'] as const) draft(part, undefined);
    answer(request, { kind: 'reject', promised: notebook.promised });
  }
</script>

{#snippet token(line: keyof Page, title: string, hinted: boolean)}
  {const isWritten = $derived(sheet.entry[line] !== undefined)}
  <Stamp
    title={isWritten ? m.desk_written({ entry: title }) : m.desk_write({ entry: title })}
    label={(line === 'promised' ? m.desk_write_promised : m.desk_write_accepted)({ entry: title })}
    aria-keyshortcuts={line === 'promised' && letter?.kind === 'accept' ? 'Q' : 'W'}
    pressed={isWritten}
    {hinted}
    onpress={() => draft(line, isWritten ? undefined : 'written')}
  />
{/snippet}

{#snippet enclosure({ report, source }: ReportOption)}
  {const title = $derived(reportWords(report))}
  {const isEnclosed = $derived(sheet.report !== undefined && samePair(sheet.report, report))}
  <Stamp
    title={m.desk_enclose_label({ entry: title })}
    aria-keyshortcuts={REPORT_KEYS[source]}
    pressed={isEnclosed}
    hinted={isRight(report)}
    onpress={() => draft('report', source)}
  />
{/snippet}

<Panels tall={!isOneTap}>
  {#if letter === null}
    {@render instead()}
  {:else}
    {#key letter.id}
      <OpenLetter from={letter.from} {sender} kind={kindWords(letter.kind)} words={requestWords(letter)}>
        {#if !isOneTap}
          <!-- The row is highlighted only before the first promise. After that, a highlight would hint that writing is right. -->
          <Row label={m.desk_write_row()} step={notebook.promised === 0 ? rowStep(progress, 'write') : undefined} bare>
            {#if letter.kind === 'prepare' || fillsBoth}
              {const isDue = $derived(due.promised === letter.n && notebook.promised !== letter.n)}
              {@render token('promised', ballotLabel(letter.n), isDue)}
            {/if}
            {#if letter.kind === 'accept'}
              {const pair = $derived({ n: letter.n, value: letter.value })}
              {@render token('accepted', pairSign(pair), !samePair(due.accepted, notebook.accepted))}
            {/if}
          </Row>
        {/if}
      </OpenLetter>
    {/key}
  {/if}
  <Notebook
    {heading}
    lines={[
      lineOf(m.notebook_promised(), ({ promised }) => (promised === 0 ? '' : ballotLabel(promised))),
      lineOf(m.notebook_accepted(), ({ accepted }) => (accepted === null ? '' : pairSign(accepted))),
    ]}
  >
    {#if letter?.kind === 'prepare' && reports.length > 1 && !isOneTap}
      <Row
        label={m.desk_enclose()}
        step={unreported === letter.id && sheet.report === undefined ? 'missed' : rowStep(progress, 'report')}
        bare
      >
        {#each reports as one (one.source)}{@render enclosure(one)}{/each}
      </Row>
    {/if}
  </Notebook>
</Panels>
{#if letter === null || isOneTap}
  {@render children()}
{:else}
  {const kind = $derived(right === null ? '' : (right.reply?.kind ?? null))}
  <Row label={m.desk_reply()} step={rowStep(progress, 'reply')} bare>
    {@render post?.()}
    <Stamp
      title={letter.kind === 'prepare' ? m.stamp_promise() : m.stamp_accept()}
      aria-keyshortcuts="1"
      hinted={kind === 'promise' || kind === 'accepted'}
      onpress={() => grant(letter)}
    />
    <Stamp title={m.stamp_refuse()} aria-keyshortcuts="2" hinted={kind === 'reject'} onpress={() => refuse(letter)} />
    {#if offersSilence}
      <Stamp
        title={m.stamp_silence()}
        aria-keyshortcuts="3"
        hinted={kind === null}
        onpress={() => answer(letter, null)}
      />
    {/if}
  </Row>
{/if}
