<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplyDraft } from '../../../shared/paxos/answer.ts';
  import { samePair, type Pair, type Request } from '../../../shared/paxos/letters.ts';
  import type { Notebook as Page } from '../../../shared/paxos/notebook.ts';
  import { enter, type NotebookChange, type PlayerCommand } from '../../../shared/paxos/play/commands.ts';
  import Notebook, { type Line } from '../../board/Notebook.svelte';
  import Slip from '../../board/Slip.svelte';
  import Stamp from '../../board/Stamp.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import Panels from '../../seat/Panels.svelte';
  import Row from '../../seat/Row.svelte';
  import type { PlayerGame, Submission } from '../player-game.ts';
  import { ballotLabel, kindWords, pairSign } from '../words/letters.ts';

  /** A general's open letter beside the notebook. What is written counts once the answer is stamped. */
  interface Props {
    play: PlayerGame;
    letter: Request | null;
    submission: Submission;
    /** The move whose taps are pointed at. */
    shown: PlayerCommand | null;
    onaside: (id: string) => void;
    /** Without a letter, these take its place and that of its stamps. */
    instead: Snippet;
    children: Snippet;
  }
  let { play, letter, submission, shown, onaside, instead, children }: Props = $props();

  /** `report` is undefined until the player has chosen what to enclose. Another letter starts a blank sheet. */
  let sheet: { entry: NotebookChange; report?: Pair | null | undefined } = $derived.by(() => {
    void [letter?.id, submission.made];
    return { entry: {} };
  });

  const notebook = $derived(play.view.notebook);
  const right = $derived(shown?.type === 'answer' && shown.re === letter?.id ? shown : null);
  const due = $derived(enter(notebook, right?.entry ?? {}));
  const written = $derived(enter(notebook, sheet.entry));

  function lineOf(label: string, read: (page: Page) => string): Line {
    const entry = read(written);
    return { label, entry, struck: [...play.notebooks.map(read)].findLast((earlier) => earlier !== entry) };
  }

  function change(changed: Partial<typeof sheet>): void {
    if (submission.pending) return;
    submission.dismiss();
    sheet = { ...sheet, ...changed };
  }

  /** A second tap takes the entry back. */
  function write(line: keyof Page, value: number | Pair): void {
    const { [line]: before, ...rest } = sheet.entry;
    change({ entry: before === undefined ? { ...rest, [line]: value } : rest });
  }

  function answer({ id }: Request, reply: ReplyDraft | null, entry = sheet.entry): void {
    if (submission.pending) return;
    if (reply === null && Object.keys(entry).length === 0) onaside(id);
    else submission.submit({ type: 'answer', re: id, entry, reply });
  }

  function grant(request: Request): void {
    if (request.kind === 'accept') answer(request, { kind: 'accepted' });
    else if (sheet.report === undefined) submission.remind(m.desk_enclose_first);
    else answer(request, { kind: 'promise', accepted: sheet.report });
  }

  /** A refusal changes nothing, so it rubs out what was written for this letter. */
  function refuse(request: Request): void {
    change({ entry: {}, report: undefined });
    answer(request, { kind: 'reject', promised: notebook.promised });
  }
</script>

{#snippet token(line: keyof Page, title: string, value: number | Pair, hinted: boolean)}
  {@const isWritten = sheet.entry[line] !== undefined}
  <Stamp
    {title}
    detail={isWritten ? m.desk_written() : m.desk_write()}
    label={(line === 'promised' ? m.desk_write_promised : m.desk_write_accepted)({ entry: title })}
    pressed={isWritten}
    {hinted}
    onpress={() => write(line, value)}
  />
{/snippet}

{#snippet enclosure(report: Pair | null)}
  {@const title = report === null ? m.desk_nothing() : pairSign(report)}
  {@const isEnclosed = sheet.report !== undefined && samePair(sheet.report, report)}
  <Stamp
    {title}
    detail={isEnclosed ? m.desk_enclosed() : m.desk_enclose()}
    label={m.desk_enclose_label({ entry: title })}
    pressed={isEnclosed}
    hinted={right?.reply?.kind === 'promise' && samePair(right.reply.accepted, report)}
    onpress={() => change({ report })}
  />
{/snippet}

<Panels tall>
  {#if letter === null}
    {@render instead()}
  {:else}
    {#key letter.id}
      <Slip
        from={letter.from}
        kind={kindWords(letter.kind)}
        term={letter.kind === 'prepare' ? m.terms_phase_prepare() : m.terms_phase_accept()}
        words={letter.kind === 'prepare' ? m.letter_prepare_means() : m.letter_accept_means()}
      >
        <Row label={m.desk_write()} bare>
          <!-- An accept's number needs writing by itself only if it raises the promise. -->
          {#if letter.kind === 'prepare' || letter.n > notebook.promised}
            {@const isDue = due.promised === letter.n && notebook.promised !== letter.n}
            {@render token('promised', ballotLabel(letter.n), letter.n, isDue)}
          {/if}
          {#if letter.kind === 'accept'}
            {@const pair = { n: letter.n, value: letter.value }}
            {@render token('accepted', pairSign(pair), pair, !samePair(due.accepted, notebook.accepted))}
          {/if}
        </Row>
      </Slip>
    {/key}
  {/if}
  <Notebook
    lines={[
      lineOf(m.notebook_promised(), ({ promised }) => (promised === 0 ? '' : ballotLabel(promised))),
      lineOf(m.notebook_accepted(), ({ accepted }) => (accepted === null ? '' : pairSign(accepted))),
    ]}
  >
    {#if letter?.kind === 'prepare'}
      <Row label={m.desk_enclose()} bare>
        {#if notebook.accepted !== null}{@render enclosure(notebook.accepted)}{/if}
        {@render enclosure(null)}
      </Row>
    {/if}
  </Notebook>
</Panels>
{#if letter === null}
  {@render children()}
{:else}
  {@const kind = right === null ? '' : (right.reply?.kind ?? null)}
  <Row label={m.desk_reply()} bare>
    <Stamp
      title={letter.kind === 'prepare' ? m.stamp_promise() : m.stamp_accept()}
      hinted={kind === 'promise' || kind === 'accepted'}
      onpress={() => grant(letter)}
    />
    <Stamp title={m.stamp_refuse()} hinted={kind === 'reject'} onpress={() => refuse(letter)} />
    <Stamp title={m.stamp_silence()} hinted={kind === null} onpress={() => answer(letter, null)} />
  </Row>
{/if}
