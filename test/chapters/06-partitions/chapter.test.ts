// The tests that every chapter has, for chapter 6: its stored traces replay, its scripted runs end
// as they say, and its node reaches the goals of its trials (seeded tests of liveness), if any.

import { testChapter } from '../book.ts';

testChapter('06-partitions');
