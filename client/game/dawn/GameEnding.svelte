<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PlayerHeader } from '../../../shared/engine/game/header.ts';
  import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
  import { castHere } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { pageProtocol } from '../../protocol.ts';
  import GameBoard from '../../replay/viewer/GameBoard.svelte';
  import { replayOf } from '../../replay/viewer/replay-part.ts';
  import type { Headline } from '../../ui/words/protocol-words.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import ArmyFates from './ArmyFates.svelte';
  import CreditList from './CreditList.svelte';
  import EndingColumns from './EndingColumns.svelte';
  import ResultHeader from './ResultHeader.svelte';
  import type { Story } from '../../replay/viewer/story.ts';
  import TeamStars from './TeamStars.svelte';
  import TurningPoints from './TurningPoints.svelte';
  import { sentences } from '../../ui/words/text.ts';

  /** The result of a game: one judgement and its cause, the stars, and what to do next. A battle leaves the rest to its replay. */
  interface Props {
    setting: Pick<PlayerHeader, 'protocol' | 'armies' | 'battle' | 'story'>;
    /** Null if the reader may not have the record, or while it loads. */
    index: SessionIndex | null;
    story: Story;
    headline: Headline;
    cause: readonly string[];
    /** A lesson has goals instead of stars and credits. */
    isScored: boolean;
    /** Gets the headline, for screen readers. */
    onjudge: (words: string) => void;
    /** What to do next. */
    lead: Snippet;
    children?: Snippet | undefined;
  }
  let { setting, index, story, headline, cause, isScored, onjudge, lead, children }: Props = $props();

  const cast = castHere();
  const part = replayOf(pageProtocol());
  const standings = $derived(index && part.standings(index));
  const last = $derived(index?.seqs.at(-1) ?? 0);

  $effect(() => onjudge(headline.words));
</script>

{#snippet banner()}
  {@const orders = story.battle?.orders ?? []}
  {@const isSplit = headline.tone === 'broken' && orders.some(({ fate }) => fate === 'repelled')}
  <ResultHeader {headline}>
    {#if isSplit || (setting.battle && orders.length > 0 && orders.every(({ fate }) => fate === 'attacks'))}<ArmyFates
        {orders}
      />{/if}
  </ResultHeader>
{/snippet}

{#if setting.battle}{@render banner()}{/if}
<EndingColumns>
  <div class="stack-3">
    {#if !setting.battle}{@render banner()}{/if}
    {#if cause.length > 0}
      <p class="cause breaks">{sentences(cause.map(cast.sentence))}</p>
    {/if}
    <!-- A campaign is played for its stars, so there they come first. -->
    {#if isScored && !setting.battle}
      <TeamStars stars={story.stars} />
      <CreditList credits={story.credits} />
    {/if}
    {@render lead()}
  </div>
  <div class="stack-4">
    {@render children?.()}
    {#if setting.story !== undefined}<TurningPoints beats={story.beats} heading={m.dawn_whole_story()} />{/if}
    <div class="screen screen-only">
      <GameBoard {setting} standing={(seat) => standings?.(seat, last) ?? null} battle={story.battle} />
    </div>
    {#if !setting.battle}
      <TurningPoints beats={story.beats} />
      {#if story.insight !== null}<p class="row-2"><Icon name="eye" />{story.insight}</p>{/if}
    {:else if isScored}<TeamStars stars={story.stars} />{/if}
  </div>
</EndingColumns>

<style>
  .screen {
    height: 24rem;
    border: 1px solid var(--edge);
  }
  @media (max-width: 900px) {
    /* From edge to edge. */
    .screen {
      margin: 0 calc(-1 * var(--s-4));
      border-width: 1px 0;
    }
  }
</style>
