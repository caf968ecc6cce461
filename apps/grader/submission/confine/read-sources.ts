// Reads the files of a submission that its Python or Go program may need, in a form that can run.

import { stripMarkdownFence } from '../../../../lib/files/saved-text.ts';
import { mapNamesToUploads, parseSingleStudentAttachments } from '../../intake/canvas.ts';
import { maxCandidateFiles } from '../../intake/choose-file.ts';
import { languageOf } from '../../intake/choose-program.ts';
import type { LocatedFile } from '../../intake/contents.ts';
import type { GoSource } from '../../intake/go-companion-files.ts';
import { selectGoCompanionFiles } from '../../intake/go-companion-files.ts';
import type { IntakeFile, IntakeFolder } from '../../intake/items.ts';
import { SubmissionRefusedError, NotRunError } from '../../intake/items.ts';
import { decodeSubmittedText, peekAtSubmittedFile } from '../../intake/sources.ts';
import { isUtf16, mayImportPythonFile } from '../program-sources.ts';

/** A full Raft has about 10,000 bytes. */
const maxSourceBytes = 5_000_000;

/** Turns `raft.GO.txt` into `raft.go`, because Go accepts no other extension. */
export const nameOnDisk = (file: IntakeFile): string =>
  file.name.replace(/\.(py|go)(\.txt)?$/i, (_, extension: string) => `.${extension.toLowerCase()}`);

/** Finds the other Go files in the program's folder that may be parts of it. */
export async function findGoCompanions(found: LocatedFile): Promise<IntakeFile[]> {
  const hasPlainName = (name: string) => /^[\p{L}\d][\p{L}\w .()-]*$/u.test(name);
  const goFiles = (found.enclosingFolders.at(-1)?.items() ?? [])
    .filter((item) => item.kind === 'file')
    .filter(({ name }) => languageOf(name) === 'Go' && hasPlainName(name));

  // Canvas's attachment IDs tell which upload is later. If a file carries no ID, its name may have
  // one. Otherwise, we assume that it was uploaded together with the program.
  const attachmentByName = parseSingleStudentAttachments(goFiles.map(({ name }) => name));
  const read = async (file: IntakeFile) => ({
    name: nameOnDisk(file),
    text: (await peekAtSubmittedFile(file)).text,
    attachment: file.attachment ?? attachmentByName.get(file.name) ?? found.file.attachment,
    file,
  });

  const sources: (GoSource & { file: IntakeFile })[] = [];
  for (const file of goFiles.slice(0, maxCandidateFiles)) sources.push(await read(file));
  return selectGoCompanionFiles(await read(found.file), sources).map(({ file }) => file);
}

/**
 * Reads the program, the files of its language beside it, and such files in the subfolders that
 * the code mentions. The keys are paths from the program's folder.
 */
export async function readSources(
  found: LocatedFile,
  companions: readonly IntakeFile[],
): Promise<Map<string, Buffer>> {
  const language = languageOf(found.file.name);
  const sources = new Map<string, Buffer>();
  let totalBytes = 0;
  let codeSoFar = '';
  const undecodable = new Map<string, NotRunError>();

  async function addFile(path: string, file: IntakeFile): Promise<void> {
    totalBytes += file.bytes;
    if (totalBytes > maxSourceBytes) {
      throw new SubmissionRefusedError(
        `The submission exceeds a limit: its source files total more than ${maxSourceBytes} bytes.`,
      );
    }

    const content = await file.read();
    try {
      const bytes = toRunnableBytes(content, path);
      sources.set(path, bytes);
      codeSoFar += `${bytes.toString()}\n`;
    } catch (error) {
      if (!(error instanceof NotRunError)) throw error;
      undecodable.set(path, error);
    }
  }

  async function addFolder(folder: IntakeFolder | undefined, prefix: string): Promise<void> {
    const hasPlainName = (name: string) => /^\w[\w.-]*$/.test(name);
    for (const [name, file] of mapNamesToUploads(folder)) {
      const isWanted = hasPlainName(name) && (languageOf(name) === language || name === 'go.mod');
      // Go code never names a file, and Go would compile a file once under each of its names.
      if (languageOf(name) === 'Go' && name !== file.name) continue;
      if (isWanted && !sources.has(prefix + name)) await addFile(prefix + name, file);
    }

    // The files come first, because their code decides which subfolders may be imported.
    for (const item of folder?.items() ?? []) {
      if (item.kind === 'folder' && hasPlainName(item.name) && codeSoFar.includes(item.name)) {
        await addFolder(item, `${prefix}${item.name}/`);
      }
    }
  }

  for (const file of [found.file, ...companions]) await addFile(nameOnDisk(file), file);
  await addFolder(found.enclosingFolders.at(-1), '');

  // A file that can't be decoded stops the grading only if the program may need it.
  const mainPaths = [found.file, ...companions].map(nameOnDisk);
  for (const [path, error] of undecodable) {
    const mayBeNeeded =
      language === 'Go' ? path.includes('/') : mayImportPythonFile(codeSoFar, path);
    if (mayBeNeeded || mainPaths.includes(path)) throw error;
  }
  return sources;
}

/** Python and Go read neither UTF-16 nor Markdown. Throws NotRunError if we can't, either. */
function toRunnableBytes(content: Buffer, path: string): Buffer {
  const text = decodeSubmittedText(content, path);
  const code = stripMarkdownFence(text) ?? text;
  // Any other file keeps its bytes, because Python lets it declare its encoding.
  return code === text && !isUtf16(content) ? content : Buffer.from(code);
}
