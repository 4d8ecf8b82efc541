/** Gives each sentence a type, in client/i18n/generated/. The compiler then finds a wrong key and a missing parameter. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from './command.ts';

const FOLDER = path.join(ROOT, 'client/i18n/generated');

/** A module that loads all sentences at once. The built page uses client/i18n/sentences.ts instead. */
const MODULE = `import en from '../../../messages/en.json';
import zh from '../../../messages/zh.json';
import { messagesOf } from '../message-functions.ts';
export const m = messagesOf({ en, zh });
`;

/** Sentences by key. */
export type Catalogue = Readonly<Record<string, string>>;

export const catalogueOf = (language: string): Catalogue =>
  JSON.parse(readFileSync(path.join(ROOT, 'messages', `${language}.json`), 'utf8')) as Catalogue;

function declaration([key, sentence]: readonly [string, string]): string {
  const names = new Set([...sentence.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => `${name}: {}`));
  const params = names.size === 0 ? 'params?: {}' : `params: { ${[...names].join('; ')} }`;
  return `  /** ${sentence.replaceAll('*/', '* /')} */\n  readonly ${key}: (${params}) => string;\n`;
}

export function compileMessages(): void {
  const declarations = Object.entries(catalogueOf('en')).map(declaration).join('');
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(path.join(FOLDER, 'messages.js'), MODULE);
  writeFileSync(path.join(FOLDER, 'messages.d.ts'), `export declare const m: {\n${declarations}};\n`);
}
