/** Exports what tools/moving-picture.ts needs from the page. It is one module because these depend on each other. */
import '../../i18n/preloaded.ts';
import '../../styles/tokens.css';
import '../../styles/base.css';

export { render } from 'svelte/server';
export { default as Captioned } from './Captioned.svelte';
export { SYMBOLS } from '../../parts/symbols.ts';
export { language } from '../../i18n/language.svelte.ts';
export { dawnWords, sceneWords } from '../words/outcome.ts';
