/** The protocols as the instructor's pages have them. */
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import './render.ts';

export const CLASS_PROTOCOLS = OFFERED_PROTOCOLS.map(({ cast, full }) => ({ ...full.value, cast }));
export const [paxos] = CLASS_PROTOCOLS;
