import { march } from '../../../../shared/protocols/paxos/march/index.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { definePage } from '../../../protocol.ts';
import { lecture } from '../class/lecture.ts';
import dashboard from './class/dashboard.ts';
import live from './live.ts';
import road from './replay/road.ts';
import { marchReplay } from './viewer.ts';

export default definePage(march, live, {
  dashboard,
  lecture: { ...lecture, task: () => [m.wall_march(), m.wall_march_rule()] },
  road,
  replay: marchReplay,
});
