<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../shared/wire/debrief.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import LessonsBoard from '../lessons/LessonsBoard.svelte';
  import SessionsBoard from '../sessions/SessionsBoard.svelte';
  import NextMeeting from '../term/NextMeeting.svelte';
  import Gradebook from './Gradebook.svelte';

  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Starts a debrief of a game with the whole class. */
    onlead: (session: string, from?: DebriefPlace) => void;
    /** Called once the next meeting has started. */
    onstarted: () => void;
  }
  let { model, view, onlead, onstarted }: Props = $props();
</script>

<Gradebook {model} {view} />
<LessonsBoard {model} {view} />
<NextMeeting {model} {view} {onstarted} />
<SessionsBoard {model} {view} {onlead} />
