/** Renders a step without its page, which would provide the panels of marks and homework. */
import HomeworkOffer from '#client/class/homework/HomeworkOffer.svelte';
import WallHomework, { projectedHomework } from '#client/class/homework/WallHomework.svelte';
import Diagnosis from '#client/class/marks/standings/Diagnosis.svelte';
import MostMissed from '#client/class/marks/results/MostMissed.svelte';
import OwnResults from '#client/class/marks/results/OwnResults.svelte';
import { provideDashboardPanels, provideProjectorPanels } from '#client/class/meetings/steps/panels.ts';

export const withPanels = (Step) => (anchor, props) => {
  provideDashboardPanels({ MostMissed, Diagnosis, OwnResults, HomeworkOffer });
  provideProjectorPanels({ projectedHomework, WallHomework });
  return Step(anchor, props);
};
