<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import type { DashboardRequests } from '../requests.svelte.ts';
  import RosterCard from '../RosterCard.svelte';
  import PersonalLinks from './PersonalLinks.svelte';
  import StudentList from './StudentList.svelte';

  let { model, view, requests }: { model: ClassModel; view: DeskView; requests: DashboardRequests } = $props();
</script>

<RosterCard {view} {requests} />
<Fold heading={m.students_heading()}><StudentList {model} {view} /></Fold>
<Fold heading={m.links_heading()} beside={view.linksOnly ? m.links_required() : ''}>
  <PersonalLinks {model} {view} />
</Fold>
