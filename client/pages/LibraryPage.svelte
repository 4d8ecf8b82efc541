<script lang="ts" module>
  /** An example is stored under its bare name. Its title is shown in the reader's language. */
  function unnamed({ name, content }: JudgedFile): JudgedFile {
    return { name: name.replace(/\.jsonl$/, ''), content };
  }
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import SureButton from '../parts/SureButton.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { JudgedFiles, type JudgedFile } from '../judge/judged-files.svelte.ts';
  import DropZone from '../judge/DropZone.svelte';
  import ExampleList from '../judge/ExampleList.svelte';
  import { judgeInWorker } from '../judge/judge-in-worker.ts';
  import Page from '../parts/Page.svelte';
  import { goToReplay } from '../browser/navigation.ts';
  import { hasPagePart } from '../protocols.ts';
  import IntakeList from '../library/IntakeList.svelte';
  import type { SessionSummary, Origin } from '../library/stored-session.ts';
  import { keeperOf, ownOf } from '../library/store-session.ts';
  import { withLesson } from '../library/lesson-title.ts';
  import { downloadSession, library } from '../library/library.ts';
  import SessionCard from '../library/SessionCard.svelte';
  import { NO_FILTER, filterSessions, type Filter } from '../library/filter.ts';
  import FilterFields from '../library/FilterFields.svelte';
  import { sizeWords, titleOf } from '../library/words.ts';

  const intake = new JudgedFiles(judgeInWorker());

  /** Null until they are loaded. */
  let cards = $state.raw<readonly SessionSummary[] | null>(null);
  let trouble = $state.raw(library.trouble());
  let filter = $state<Filter>({ ...NO_FILTER });
  let said = $state.raw<() => string>(() => '');
  let heading = $state<HTMLElement>();

  /** A page of cards: hundreds at once would make every keystroke of a search slow. */
  const PAGE = 60;
  let shown = $state(PAGE);

  const found = $derived(filterSessions(cards ?? [], filter, titleOf));
  const mistaken = $derived(
    ownOf(cards ?? []).some((card) => (card.about?.rules.length ?? 0) > 0 && hasPagePart(card, 'mistakes')),
  );
  const size = $derived((cards ?? []).reduce((sum, { about }) => sum + (about?.size ?? 0), 0));

  async function load(): Promise<void> {
    cards = await Promise.all((await library.list()).map((card) => withLesson(library, card)));
    trouble = library.trouble();
  }
  void load();

  async function take(submissions: readonly JudgedFile[], origin: Origin = 'file'): Promise<void> {
    if (submissions.length === 0) return;
    const [only] = await intake.submit(submissions, keeperOf(library, origin));
    await load();
    // The user picked this example to watch it, so open its replay.
    const kept = only?.finding.state === 'judged' ? only.finding.kept : undefined;
    if (origin === 'example' && kept !== undefined) await goToReplay(kept);
  }

  async function save({ id }: SessionSummary): Promise<void> {
    const kept = await library.find(id);
    if (kept === null) said = () => m.replay_unknown();
    else downloadSession(kept);
  }

  async function remove(card: SessionSummary): Promise<void> {
    const title = titleOf(card);
    const isGone = await library.remove(card.id);
    await load();
    said = () => (isGone ? m.library_deleted({ name: title }) : m.library_not_deleted());
    await tick();
    // The button that was pressed is gone.
    heading?.focus();
  }

  async function removeAll(): Promise<void> {
    const gone = await Promise.all((cards ?? []).map(({ id }) => library.remove(id)));
    await load();
    said = () => (gone.every(Boolean) ? m.library_deleted_all() : m.library_not_deleted());
    await tick();
    heading?.focus();
  }
</script>

<!-- Another tab may have stored or deleted a session. -->
<svelte:window onfocus={() => void load()} />

<Page title={m.library_title()}>
  <div class="page-body stack-5">
    <header>
      <h1 class="heading-6">{m.library_title()}</h1>
      <p class="readable muted large">{m.library_words()}</p>
    </header>
    <section class="stack-4" aria-label={m.library_add()}>
      <DropZone
        onrecords={(submissions: readonly JudgedFile[]) => void take(submissions)}
        words={{ now: m.library_drop_now(), act: m.library_paste_keep(), privacy: m.library_privacy() }}
      />
      {#if intake.cases.length > 0}<IntakeList incoming={intake.cases} />{/if}
    </section>
    {#if trouble !== null}
      <p class="notice" role="alert">{trouble === 'full' ? m.library_full() : m.library_closed()}</p>
    {/if}
    <section class="kept stack-3" aria-labelledby="kept-heading">
      <h2 class="heading-5" id="kept-heading" tabindex="-1" bind:this={heading}>{m.library_kept_heading()}</h2>
      {#if cards === null}
        <p class="quiet" role="status">{m.library_opening()}</p>
      {:else if cards.length === 0}
        <div class="empty stack-3">
          <p>{m.library_empty()}</p>
          <p><a class="button primary" href="/">{m.library_play()}</a></p>
        </div>
      {:else}
        {#if mistaken}<p><a class="button" href="/retry">{m.retry_practise()}</a></p>{/if}
        <FilterFields bind:filter {cards} />
        <p class="small quiet" role="status">
          {found.length === cards.length
            ? m.library_count({ count: cards.length })
            : m.library_found({ found: found.length, count: cards.length })}&ensp;{sizeWords(size)}
        </p>
        {#if found.length === 0}
          <p>{m.library_none_found()}</p>
          <button class="button" onclick={() => (filter = { ...NO_FILTER })}>{m.library_show_all()}</button>
        {/if}
        <ul class="stack-4">
          {#each found.slice(0, shown) as card (card.id)}
            <SessionCard {card} onsave={() => void save(card)} ondelete={() => void remove(card)} />
          {/each}
        </ul>
        {#if found.length > shown}
          <button class="button" onclick={() => (shown += PAGE)}>{m.keep_more({ count: found.length - shown })}</button>
        {/if}
        <div class="all">
          <SureButton sure={m.library_delete_all_sure({ count: cards.length })} onsure={() => void removeAll()}>
            {m.library_delete_all()}
          </SureButton>
        </div>
      {/if}
    </section>
    <p class="hidden" role="status">{said()}</p>
  </div>
  <ExampleList onrecords={(submissions: readonly JudgedFile[]) => void take(submissions.map(unnamed), 'example')} />
</Page>

<style>
  .kept {
    justify-items: start;
  }
  .kept > :global(.fields),
  .kept > ul {
    justify-self: stretch;
  }
  ul {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 24rem), 1fr));
  }
  .empty {
    justify-items: start;
    max-width: 44rem;
    font-size: var(--text-3);
  }
  .notice {
    padding: var(--s-3) var(--s-4);
    background: var(--away-soft);
    border-left: 4px solid var(--away);
  }
  .all {
    margin-top: var(--s-3);
  }
</style>
