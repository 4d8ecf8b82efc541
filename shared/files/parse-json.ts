/**
 * Parses JSON that people may have edited, and says where it is wrong, which `JSON.parse` doesn't in every browser.
 * Import it only from code that reads such files, so that other pages don't load the parser.
 */
import { visit } from 'jsonc-parser';
import { DEEPEST_JSON } from './text-file.ts';

interface SyntaxFault {
  readonly code: 'not-json';
  /** Both count from 1. */
  readonly line: number;
  readonly column: number;
  /** The text ends in the wrong token, and that isn't a closing bracket. */
  readonly isCutShort: boolean;
}

type JsonFault = SyntaxFault | { readonly code: 'too-deep' };

export type ParsedJson =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly fault: JsonFault };

/** Stops the parser, which would carry on after a fault. */
class FirstFault extends Error {
  readonly fault: JsonFault;

  constructor(fault: JsonFault) {
    super(fault.code);
    this.fault = fault;
  }
}

export function parseJson(text: string): ParsedJson {
  let depth = 0;
  function enter(): void {
    depth += 1;
    if (depth > DEEPEST_JSON) throw new FirstFault({ code: 'too-deep' });
  }
  function leave(): void {
    depth -= 1;
  }
  function onError(_code: unknown, offset: number, length: number, line: number, column: number): never {
    throw new FirstFault({
      code: 'not-json',
      line: line + 1,
      column: column + 1,
      isCutShort: offset + length >= text.length && !/[\]}]/.test(text.charAt(offset)),
    });
  }
  try {
    const visitor = { onObjectBegin: enter, onArrayBegin: enter, onObjectEnd: leave, onArrayEnd: leave, onError };
    visit(text, visitor, { disallowComments: true });
    return { ok: true, value: JSON.parse(text) };
  } catch (error) {
    if (error instanceof FirstFault) return { ok: false, fault: error.fault };
    throw error;
  }
}
