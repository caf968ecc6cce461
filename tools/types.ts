// Two JSON Schemas in traces/ define our formats: a trace (a recorded run), and the protocol for
// nodes that run as separate programs. This file generates TypeScript types from both schemas, and
// precompiled validators for traces.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import standalone from 'ajv/dist/standalone/index.js';
import { compile } from 'json-schema-to-typescript';
import { format } from 'oxfmt';
import type { GeneratedFiles } from '../apps/generate/walkthroughs/files.ts';
import { packageRoot } from '../lib/files/root.ts';

const schemaFiles = ['trace.schema.json', 'protocol.schema.json'];
const typesFile = 'lib/trace/trace.gen.ts';
const validatorsFile = 'lib/trace/validate.gen.cjs';

const banner =
  '// Generated from traces/*.schema.json by `npm run generate -- types`. Do not edit.';

/**
 * The schemas share many types, so they are compiled as one union, which declares each type once.
 */
async function generateTypesSource(): Promise<string> {
  const schemaRefs = schemaFiles.map(($ref) => ({ $ref }));
  const text = await compile({ oneOf: schemaRefs }, 'StoredLine', {
    cwd: join(packageRoot, 'traces/'),
    additionalProperties: false,
    ignoreMinAndMaxItems: true,
    bannerComment: banner,
  });
  return (await format(typesFile, text, { singleQuote: true, printWidth: 100 })).code;
}

/** Returns a validator that has both schemas loaded. */
export function schemas(): Ajv2020 {
  const ajv = new Ajv2020({
    discriminator: true,
    allErrors: true,
    allowUnionTypes: true,
    code: { source: true, lines: true },
  });

  // The keyword `tsType` is meant for the generator of types. Ajv would reject it as unknown.
  ajv.addVocabulary(['tsType']);

  for (const file of schemaFiles) {
    const schema: unknown = JSON.parse(readFileSync(join(packageRoot, 'traces', file), 'utf8'));
    if (typeof schema !== 'object' || schema === null) {
      throw new Error(`the schema traces/${file} is not a JSON object`);
    }
    ajv.addSchema(schema);
  }
  return ajv;
}

/**
 * Compiling the schema takes a tenth of a second. Doing it here saves that time in each command
 * that reads a trace.
 */
function generateValidatorsSource(): string {
  const ajv = schemas();
  const definition = (name: string) => ({
    $id: name,
    $ref: `trace.schema.json#/$defs/${name}`,
  });
  ajv.addSchema([definition('TraceHeader'), definition('TraceStep')]);

  const code = standalone.default(ajv, {
    validateHeader: 'TraceHeader',
    validateStep: 'TraceStep',
  });
  return `${banner}\n${code}`;
}

export const generateTypeFiles = async (): Promise<GeneratedFiles> =>
  new Map([
    [typesFile, await generateTypesSource()],
    [validatorsFile, generateValidatorsSource()],
  ]);
