/** Tests aren't type-checked, so a table that must cover a union of the source compares its keys with this list. */
import { createRequire } from 'node:module';
import path from 'node:path';

// An import would first scan the whole compiler for its exports.
const ts = createRequire(import.meta.url)('typescript') as typeof import('typescript');

const ROOT = path.join(import.meta.dirname, '../..');
const OPTIONS = { lib: ['lib.es5.d.ts'], types: [], strict: true, module: ts.ModuleKind.Preserve };
const disk = ts.createCompilerHost(OPTIONS);
const parsed = new Map<string, ReturnType<typeof disk.getSourceFile>>();
const host: typeof disk = {
  ...disk,
  getSourceFile: (file, ...rest) => parsed.getOrInsertComputed(file, () => disk.getSourceFile(file, ...rest)),
};

/**
 * The strings in a union that `file` exports, sorted. For a union of objects, name the `field` that tells them apart.
 * The path is relative to the repository.
 */
export function unionMembers(file: string, name: string, field?: string): readonly string[] {
  const { checker, declared } = declaredIn(file, name);
  const property = field && declared.getProperty(field);
  const union = property ? checker.getTypeOfSymbol(property) : declared;
  const members = union.isUnion() ? union.types : [union];
  if (!members.every((one) => one.isStringLiteral())) throw new Error(`${name} is not a union of strings.`);
  return members.map(({ value }) => value).sort();
}

/** The fields of an interface that `file` exports, sorted. */
export function fieldsOf(file: string, name: string): readonly string[] {
  const fields = declaredIn(file, name).declared.getProperties();
  return fields.map((field) => field.name).sort();
}

function declaredIn(file: string, name: string) {
  const entry = path.join(ROOT, file);
  const program = ts.createProgram([entry], OPTIONS, host);
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(entry);
  const symbol = source && checker.tryGetMemberInModuleExports(name, checker.getSymbolAtLocation(source));
  if (!symbol) throw new Error(`${file} doesn't export ${name}.`);
  return { checker, declared: checker.getDeclaredTypeOfSymbol(symbol) };
}
