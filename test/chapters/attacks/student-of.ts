// Loads the student who goes through a chapter's attacks.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Student } from './student.ts';

export async function studentOf({ name }: Chapter): Promise<Student> {
  const { student }: { student: Student } = await import(`./students/${name}.ts`);
  return student;
}
