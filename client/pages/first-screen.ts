/** Exports what tools/first-screen.ts needs from the page. It is one module because these exports share state. */
import '../platform/i18n/preloaded.ts';
import { rootContext } from '../protocol.ts';
import { OFFERED_PROTOCOLS } from '../protocols/registry.ts';

export { render } from 'svelte/server';
export { default as HomePage } from './HomePage.svelte';
export { default as EnterByCode } from '../game/room/joining/EnterByCode.svelte';
export { SVG_SYMBOLS } from '../ui/parts/symbols.ts';
export { language } from '../platform/i18n/language.svelte.ts';

export const context = rootContext(OFFERED_PROTOCOLS);
