// Compiles each changed source file into dist/. It is JavaScript, because it runs before anything is compiled.

const fs = require('node:fs');
const { dirname, join } = require('node:path');
const { threadId } = require('node:worker_threads');
const { transform } = require('./transform.js');

const root = join(__dirname, '..');
const folders = ['apps', 'chapters', 'compat', 'lib', 'myths'];

/** What students and courses write is read when it is graded, and what runs in a browser is bundled with the website. */
const isCompiled = (file) =>
  /\.(ts|cjs)$/.test(file) &&
  !/(\.d|^chapters.*(exercise|bug|course))\.ts$|^apps.website.browser/.test(file);

// Every command in a checkout looks at each file, and `join` would take longer than that does.
// A copy may keep only whole milliseconds.
const changedAt = (file) =>
  Math.round(fs.statSync(`${root}/${file}`, { throwIfNoEntry: false })?.mtimeMs ?? 0);

/** The times that each source, the compiler, and the output had when that source was compiled. */
const stampsFile = 'dist/stamps.json';

function readStamps() {
  try {
    return JSON.parse(fs.readFileSync(join(root, stampsFile), 'utf8'));
  } catch {
    // Compiling everything repairs a missing or damaged file.
    return {};
  }
}

const compiledOf = (file) => `dist/${file.replace(/\.ts$/, '.js')}`;

/** A sparse checkout may lack a folder. */
const entriesOf = (folder) =>
  fs.existsSync(`${root}/${folder}`)
    ? fs.readdirSync(`${root}/${folder}`, { withFileTypes: true })
    : [];

const within = (folder) =>
  entriesOf(folder).flatMap((entry) => {
    // On some disks, macOS keeps the attributes of x.ts in ._x.ts.
    if (entry.name.startsWith('.')) return [];
    const path = `${folder}/${entry.name}`;
    if (entry.isSymbolicLink() && changedAt(path) === 0) return [];
    return entry.isDirectory() ? within(path) : path;
  });

function compile() {
  const data = entriesOf('traces').map(({ name }) => join('traces', name, 'what-breaks.json'));
  const sources = [
    ...folders.flatMap(within).filter(isCompiled),
    ...data.filter((file) => fs.existsSync(join(root, file))),
  ];
  const compilerChangedAt = changedAt('tools/transform.js');
  const stamps = readStamps();
  // Any other time counts as a change, because a backup that is moved back is older than what it replaces.
  const stampOf = (file, sourceChangedAt) =>
    `${sourceChangedAt} ${compilerChangedAt} ${changedAt(compiledOf(file))}`;
  const changed = sources.filter((file) => stamps[file] !== stampOf(file, changedAt(file)));
  try {
    // Otherwise, a read-only copy would compile everything at each command, and fail only at the stamps.
    if (changedAt('dist') !== 0) fs.accessSync(join(root, 'dist'), fs.constants.W_OK);
    for (const file of changed) {
      const sourceChangedAt = changedAt(file);
      update(compiledOf(file), compiled(file));
      stamps[file] = stampOf(file, sourceChangedAt);
    }
    if (changed.length > 0) write(stampsFile, JSON.stringify(stamps));
  } catch (error) {
    // A copy of a checkout may be read-only, and have other times than the original.
    const isReadOnly = ['EROFS', 'EACCES', 'EPERM'].includes(error.code);
    if (!isReadOnly || changedAt('dist/apps/cli/main.js') === 0) throw error;
  }
}

function compiled(file) {
  const text = fs.readFileSync(join(root, file), 'utf8');
  if (!file.endsWith('.ts')) return text;
  let code;
  try {
    code = transform(text, file);
  } catch (error) {
    if (!error.errors) throw error;
    // A file that somebody is still writing must not stop the commands that don't need it.
    return `throw new Error(${JSON.stringify(error.message)});\n`;
  }
  return code.replace(/(\brequire\("\.[^"]*)\.ts"\)/g, '$1.js")');
}

/** An unchanged file keeps its time, or commands that run at once would keep outdating each other's stamps. */
function update(file, text) {
  if (changedAt(file) === 0 || fs.readFileSync(join(root, file), 'utf8') !== text) {
    write(file, text);
  }
}

/** Another command may read the file at the same time. */
function write(file, text) {
  const [path, part] = [join(root, file), join(root, `${file}.${process.pid}.${threadId}`)];
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(part, text);
  fs.renameSync(part, path);
}

module.exports = { compile, write };
