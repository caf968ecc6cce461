// Generates TypeScript types from the JSON Schemas of a trace and of the protocol for nodes, and validators of traces.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv2020 from 'ajv/dist/2020.js';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { compile } from 'json-schema-to-typescript';
import { format } from 'oxfmt';
import type { GeneratedFiles } from '../apps/website/markdown/files.ts';
import { packageRoot } from '../lib/root.ts';

/** In traces/. */
const schemaFiles = ['trace.schema.json', 'protocol.schema.json'];
export const typesFile = 'lib/trace/trace.gen.ts';
export const validatorsFile = 'lib/trace/validate.gen.cjs';

const banner =
  '// Generated from traces/*.schema.json by `npm run generate -- types`. Do not edit.';

/** The text of the generated types. The two schemas share many of them. */
export async function traceTypes(): Promise<string> {
  const lines = schemaFiles.map(($ref) => ({ $ref }));
  const text = await compile({ oneOf: lines }, 'StoredLine', {
    cwd: join(packageRoot, 'traces/'),
    additionalProperties: false,
    ignoreMinAndMaxItems: true,
    bannerComment: banner,
    format: false,
  });
  return (await format(typesFile, text, { singleQuote: true, printWidth: 100 })).code;
}

/** Knows the schema of a trace and that of the protocol. */
export function schemas(): Ajv2020 {
  const ajv = new Ajv2020({
    discriminator: true,
    allErrors: true,
    allowUnionTypes: true,
    code: { source: true, lines: true },
  });
  // What the generator of types reads, and no validator.
  ajv.addVocabulary(['tsType']);
  for (const file of schemaFiles) {
    const schema: unknown = JSON.parse(readFileSync(join(packageRoot, 'traces', file), 'utf8'));
    if (typeof schema !== 'object' || schema === null) throw new Error(`${file} is no schema`);
    ajv.addSchema(schema);
  }
  return ajv;
}

/**
 * The text of the generated validators. Compiling the schema takes a tenth of a second; a command that reads a
 * trace need not wait for that.
 */
export function traceValidators(): string {
  const ajv = schemas();
  const definition = (name: string) => ({
    $id: name,
    $ref: `trace.schema.json#/$defs/${name}`,
  });
  ajv.addSchema([definition('TraceHeader'), definition('TraceStep')]);
  const code = standaloneCode(ajv, {
    validateHeader: 'TraceHeader',
    validateStep: 'TraceStep',
  });
  return `${banner}\n${code}`;
}

/** Both generated files. */
export const typeFiles = async (): Promise<GeneratedFiles> =>
  new Map([
    [typesFile, await traceTypes()],
    [validatorsFile, traceValidators()],
  ]);
