// The worker thread that builds Word files.
import {serveWorkerTasks} from '#lib/sheets'
import {buildWordFile} from './word.ts'
import type {WordTask} from './word-thread.ts'

await serveWorkerTasks<WordTask, never, Uint8Array>(({mainJson, title, typeface, imprint}) =>
  buildWordFile(JSON.parse(mainJson), title, typeface, imprint),
)
