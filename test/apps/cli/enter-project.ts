// Lets a test call a command's functions in its own process, as if they ran in a student's project.

/** Under `npm test`, the checkout would count as the project, whatever the current folder is. */
export function enterProject(folder: string): Disposable {
  const originalFolder = process.cwd();
  const packageName = process.env.npm_package_name ?? '';
  process.chdir(folder);
  process.env.npm_package_name = '';

  return {
    [Symbol.dispose]() {
      process.chdir(originalFolder);
      process.env.npm_package_name = packageName;
    },
  };
}
