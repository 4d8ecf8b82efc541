/** Renders a step without its page, which would provide the panels of marks and homework. */
import HomeworkOffer from '#client/class/homework/HomeworkOffer.svelte';
import WallHomework, { projectedHomework } from '#client/class/homework/WallHomework.svelte';
import Diagnosis from '#client/class/results/Diagnosis.svelte';
import MostMissed from '#client/class/results/MostMissed.svelte';
import OwnResults from '#client/class/results/OwnResults.svelte';
import { provideDashboardPanels, provideProjectorPanels } from '#client/class/steps/panels.ts';

export const withPanels = (Step) => (anchor, props) => {
  provideDashboardPanels({ MostMissed, Diagnosis, OwnResults, HomeworkOffer });
  provideProjectorPanels({ projectedHomework, WallHomework });
  return Step(anchor, props);
};
