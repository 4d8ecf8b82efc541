/** Interprets key presses under any keyboard layout and input method. Every key handler goes through here. */
import { plainText } from '#shared/engine/room/typed-text.ts';

/** The key code of a press that an input method has handled. */
const PROCESSED = 229;

const NON_LATIN = /[^\p{Script_Extensions=Latin}\p{Script_Extensions=Common}]/u;

/** The punctuation of a US keyboard that shortcuts use, without and with Shift. */
const PUNCTUATION: Readonly<Record<string, string>> = {
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  Minus: '-_',
  Equal: '=+',
};

/** Safari ends the composition before it reports the key that ended it, so only the key code reveals that one. */
function isComposing(event: KeyboardEvent): boolean {
  return event.isComposing || event.keyCode === PROCESSED;
}

/**
 * The key to act on, or '' if the press belongs to an input method. Latin layouts such as Dvorak and AZERTY go by the
 * character. A character of another script stands for the one at its position on a US keyboard.
 */
export function pressedKey(event: KeyboardEvent): string {
  if (isComposing(event)) return '';
  const { key, code, shiftKey } = event;
  if (!NON_LATIN.test(key)) return plainText(key) || key;
  const [, letter, digit] = /^(?:Key(\w)|Digit(\d))$/.exec(code) ?? [];
  if (shiftKey) return letter ?? PUNCTUATION[code]?.[1] ?? key;
  return letter?.toLowerCase() ?? digit ?? PUNCTUATION[code]?.[0] ?? key;
}

/** For a dialog with text fields: the Escape that cancels a composition must not close the dialog too. */
export function stayOpenWhileComposing(event: KeyboardEvent): void {
  if (event.key === 'Escape' && isComposing(event)) event.preventDefault();
}

/** A key handler for a field of one long line, in which Enter sends the text. The Enter that ends a composition doesn't. */
export function onEnter(send: () => void): (event: KeyboardEvent) => void {
  return (event) => {
    if (pressedKey(event) !== 'Enter') return;
    event.preventDefault();
    if (!event.repeat) send();
  };
}
