<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { itemAddress } from '#shared/learning/course/course.ts';
  import { nextInCourse } from '#shared/learning/course/paths.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { goBack } from '../platform/browser/navigation.ts';
  import Icon from '../ui/parts/Icon.svelte';
  import { m } from '#messages';
  import { progress } from '../learning/progress/progress.svelte.ts';
  import { replayTargetIn } from '../replay/viewer/address.ts';
  import type { BlockedMove } from '#shared/class/marks/games/blocked-moves.ts';
  import { puzzleIdOfGame } from '../replay/viewer/plan-game.ts';
  import ReplayScreen from '../replay/viewer/ReplayScreen.svelte';
  import { sessionSeats, type Session } from '../replay/viewer/open-session.ts';
  import { ReplayedGame } from '../replay/viewer/game.svelte.ts';
  import type { Names } from '../ui/words/named-cast.ts';
  import { viewerProtocol } from '../protocol.ts';

  interface Props {
    /** The library's id for the game, or for its night. Null if it is not stored there. */
    id: string | null;
    session: Session;
    name: string;
    names: Names;
    blocked?: readonly BlockedMove[] | undefined;
    inClass: boolean;
    share: Snippet;
    beside: Snippet;
  }
  /** The replay of one game or fort, with its actions. The URL stores the current position. */
  let { id, session, name, names, blocked, inClass, share, beside }: Props = $props();

  // svelte-ignore state_referenced_locally (another session is another page)
  const game = new ReplayedGame(session);
  const touring = new URLSearchParams(location.search).has('tour');

  const { outline } = viewerProtocol();
  const lesson = $derived(session.kind === 'record' ? session.record.header['lesson'] : undefined);
  const next = $derived(
    typeof lesson === 'string' && !inClass ? nextInCourse(lesson, (id) => progress.isDone(id)).next : null,
  );

  const puzzle = $derived(session.kind === 'record' ? puzzleIdOfGame(outline, session.record.header) : undefined);

  /** The seat of the program that `three-armies check` has tested in this game. */
  const program = $derived(
    sessionSeats(session).find((seat) => session.kind === 'record' && session.record.header['program'] === seat),
  );
  const shownNames: Names = $derived(
    program === undefined || names.size > 0 ? names : new Map([[program, m.lab_replay_program()]]),
  );

  untrack(() => {
    // A program's game opens at the program's mistake.
    const mistake = game.account?.mistakes.find(({ by }) => by === program);
    game.head.go(mistake?.seq ?? game.opening(replayTargetIn(location.search, session).as));
  });
</script>

<ReplayScreen {game} {name} names={shownNames} {blocked} stored={id} {share} actions={beside} addressed>
  {#snippet exits()}
    {#if touring}
      <button class="button" onclick={() => void goBack()}><Icon name="leave" />{m.tour_to_result()}</button>
      {#if next !== null}
        <a class="button" href={withBase(itemAddress(next))}><Icon name="forward" />{m.course_continue()}</a>
      {/if}
    {/if}
    {#if puzzle !== undefined}
      <a class="button primary" href={withBase(`/puzzles/${puzzle}`)}><Icon name="leave" />{m.puzzle_back()}</a>
    {/if}
  {/snippet}
</ReplayScreen>
