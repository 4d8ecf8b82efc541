<script lang="ts">
  import { digestOf } from '#shared/class/base/digest.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import { attendanceOf } from '#client/ui/words/identities.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import { currentKey } from '../meeting-list.ts';
  import type { MeetingContext } from './next-action.ts';
  import { quickGamesOf, agendaWithGame, roomsNeededFor, type QuickGame } from './just-play.ts';

  let { model, view, protocol, isFirstChoice }: MeetingContext & { isFirstChoice: boolean } = $props();

  const uid = $props.id();
  const { outline } = $derived(protocol);
  const [first, ...others] = $derived(quickGamesOf(outline));
  const { here } = $derived(attendanceOf(view));
  let starting = $state<QuickGame | null>(null);

  const NAMES: Readonly<Record<QuickGame, () => string>> = {
    battle: m.just_battle,
    story: m.just_story,
    campaign: () => (outline.hasCunning ? m.just_march() : m.just_campaign()),
    game: m.just_game,
    puzzle: m.just_puzzle,
  };

  function seating(game: QuickGame): string {
    if (game === 'puzzle') return m.just_puzzle_words();
    const { size, rooms } = roomsNeededFor(game, outline, here);
    return here === 0 ? m.just_rooms_of({ size }) : m.just_rooms({ rooms, size });
  }

  async function start(game: QuickGame): Promise<void> {
    if (starting !== null) return;
    starting = game;
    const before = view.agenda.steps;
    const steps = agendaWithGame(game, { view, protocol }, newId);
    const refusal =
      steps === before
        ? null
        : await model.teach({ type: 'set-steps', meeting: currentKey(view), steps, replaces: digestOf(before) });
    if (refusal === null)
      await model.teach({ type: 'go', from: 0, to: 1, ...(game === 'campaign' && { preview: true }) });
    else model.withdrawRefusalIf((now) => now.agenda.at > 0);
    starting = null;
  }
</script>

<section class="card pad-4 stack-2" aria-labelledby={uid}>
  <h2 class="heading-5" id={uid}>{m.just_heading()}</h2>
  <p class="muted" id="{uid}-words">{sentences([seating(first), first === 'battle' && m.just_battle_words()])}</p>
  <button
    class={['button main-button', { primary: isFirstChoice }]}
    aria-describedby="{uid}-words"
    aria-busy={starting === first}
    onclick={() => void start(first)}
  >
    {NAMES[first]()}
  </button>
  {#if others.length > 0}
    <div class="others equal-columns">
      {#each others as game (game)}
        <button class="button" aria-busy={starting === game} onclick={() => void start(game)}>
          {NAMES[game]()}
          <small class="small muted">
            {game === 'story'
              ? m.just_story_words({ size: roomsNeededFor(game, outline, here).size })
              : m.just_campaign_words()}
          </small>
        </button>
      {/each}
    </div>
  {/if}
</section>

<style>
  .others {
    gap: var(--s-2);
  }
  .others .button {
    flex-direction: column;
    gap: 0;
    padding: var(--s-1);
  }
  small {
    font-weight: 400;
  }
</style>
