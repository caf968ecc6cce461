// The stored traces and the goals of this chapter.

import { testChapter } from '../book.ts';

testChapter('04-replication');
