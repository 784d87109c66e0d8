// The worker thread that lays out long documents.
import {serveWorkerTasks} from '#lib/sheets'
import {type ComposedDocument, composeDocument, type DocumentSource} from './compose.ts'
import {type DocumentOutput, writeDocumentForPage} from './output.ts'

await serveWorkerTasks<DocumentSource | DocumentOutput, never, ComposedDocument | string>(async (task) =>
  'sheet' in task ? composeDocument(task) : writeDocumentForPage(task),
)
