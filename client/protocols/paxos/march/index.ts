import { march } from '#shared/protocols/paxos/march/index.ts';
import { m } from '#messages';
import { definePage } from '#client/protocol.ts';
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
