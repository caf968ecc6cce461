// What the browser remembers of the exercises that a student has solved.

import test from 'tape';
import {
  migrateSolvedNames,
  readExerciseResult,
  saveExerciseResult,
} from '../../../../../apps/website/browser/platform/exercise-results.ts';
import { fakeLocalStorage } from './fake-storage.ts';

const solved = { isSolved: true, milestones: 0 };

test('a result counts only while the code that earned it is saved', (t) => {
  const storage = fakeLocalStorage(t, { 'exercise:capstone': 'mine' });
  const result = { isSolved: false, milestones: 2 };
  saveExerciseResult('capstone', 'mine', result);
  t.deepEqual(readExerciseResult('capstone'), result);

  storage.setItem('exercise:capstone', 'edited');
  t.deepEqual(readExerciseResult('capstone'), 'unchecked');

  storage.removeItem('exercise:capstone');
  t.equal(readExerciseResult('capstone'), undefined, 'after a reset');

  storage.setItem('exercise:capstone', 'mine');
  t.deepEqual(readExerciseResult('capstone'), result, 'after Undo');
  t.end();
});

/** As 0.14.0 leaves it after chapters 1 and 2 were solved, 2 was reset, and 3 was started. */
const olderStorage = {
  solved: '01-roles 02-terms',
  'exercise:01-roles': 'one',
  'exercise:03-voting': 'three',
};

test('a chapter that 0.14.0 lists as solved stays solved until its code changes', (t) => {
  const storage = fakeLocalStorage(t, olderStorage);

  migrateSolvedNames();
  const results = ['01-roles', '02-terms', '03-voting'].map(readExerciseResult);
  t.deepEqual(results, [solved, undefined, 'unchecked']);

  storage.setItem('exercise:01-roles', 'edited');
  migrateSolvedNames();
  t.deepEqual(readExerciseResult('01-roles'), 'unchecked');
  t.end();
});

test("a full storage keeps 0.14.0's list of solved chapters", (t) => {
  const storage = fakeLocalStorage(t, olderStorage);
  storage.setItem = () => {
    throw new Error('the quota is exceeded');
  };

  migrateSolvedNames();

  t.equal(storage.getItem('solved'), olderStorage.solved);
  t.end();
});
