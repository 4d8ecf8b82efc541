<script lang="ts">
  import { RAFT } from '#shared/protocols/raft/design.ts';
  import { game } from '#shared/protocols/raft/moves.ts';
  import { moveId, type Challenge } from '#shared/protocols/raft/position.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import { m } from '#messages';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import RaftBoard from '../board/RaftBoard.svelte';
  import { boardViewOf } from '../puzzles/view.ts';
  import { playMoves } from './played.ts';
  import Stage from './Stage.svelte';
  import { withOfferedMoves } from './views.ts';

  /**
   * Raft at work: A is elected, and commits one order. Each caption introduces one idea, and the board shows nothing
   * before its caption does. With no rival, a vote request needn't describe a log.
   */
  const CHALLENGE: Challenge = { plan: { ...RAFT, whom: 'anyone' }, start: [], terms: 1, orders: 1 };
  /** The first of these moves that would have an effect is suggested. Letters may be delivered in any order, but A has no rival. */
  const SUGGESTED = ['tA', 'vAB1', 'oA', 'mAB1-1', 'mAC1-1', 'aAB1-1', 'aAC1-1'];
  const CAPTIONS = {
    start: { heading: m.raft_quiet_start_heading, words: m.raft_quiet_start },
    term: { heading: m.raft_quiet_term_heading, words: m.raft_quiet_term },
    leader: { heading: m.raft_quiet_leader_heading, words: m.raft_quiet_leader },
    log: { heading: m.raft_quiet_log_heading, words: m.raft_quiet_log },
    commit: { heading: m.raft_quiet_commit_heading, words: m.raft_quiet_commit },
    behind: { heading: m.raft_quiet_behind_heading, words: m.raft_quiet_behind },
    end: { heading: m.raft_quiet_end_heading, words: m.raft_quiet_end },
  };

  let moves = $state.raw<readonly string[]>([]);
  const { positions, position } = $derived(playMoves(moves, CHALLENGE));
  const step = $derived.by((): keyof typeof CAPTIONS => {
    const [{ role, log }] = position.generals;
    if (role !== 'leader') return role === 'follower' ? 'start' : 'term';
    const marched = position.generals.filter(({ route }) => route.length > 0).length;
    return log.length === 0 ? 'leader' : ((['log', 'commit', 'behind'] as const)[marched] ?? 'end');
  });
  const useful = $derived(
    game
      .legalMoves(CHALLENGE, position)
      .filter((move) => {
        const { isIdle, refusal } = game.play(CHALLENGE, position, move);
        return !isIdle && refusal === null;
      })
      .map(moveId),
  );
  const hinted = $derived(SUGGESTED.find((id) => useful.includes(id)));
  const view = $derived.by(() => {
    const {
      servers,
      letters = [],
      ...rest
    } = withOfferedMoves(boardViewOf(CHALLENGE, positions), (move) => SUGGESTED.includes(move));
    return {
      ...rest,
      servers: step === 'start' ? servers.map(({ name, role, log, powers }) => ({ name, role, log, powers })) : servers,
      letters: letters.filter(({ id }) => useful.includes(id)),
      hidesLogs: position.orders.length === 0,
    };
  });
  keepPageState('quiet-term', {
    read: () => ({ moves }),
    restore: (saved) => ({ moves } = saved),
    isAtEnd: () => step === 'end',
  });

  function play(move: string): void {
    moves = [...moves, move];
    if (step === 'end') progress.finish('quiet-term');
  }
</script>

<Stage heading={CAPTIONS[step].heading()} line={CAPTIONS[step].words()}>
  <RaftBoard {view} {hinted} onmove={play} />
  {#snippet actions()}
    {#if step === 'end'}<NextInCourse after="quiet-term" />{/if}
  {/snippet}
</Stage>
