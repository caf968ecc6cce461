// Loads a chapter's simulated student from students/. student.ts explains what that is.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Student } from './student.ts';

export async function studentOf({ name }: Chapter): Promise<Student> {
  const { student }: { student: Student } = await import(`./students/${name}.ts`);
  return student;
}
