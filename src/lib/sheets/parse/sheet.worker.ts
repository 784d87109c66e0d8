// The worker thread in which `readSheets` parses a file.

import {serveSheetParserInWorker} from '#lib/sheets'
import {parseSheets} from './parse-sheet.ts'

await serveSheetParserInWorker(parseSheets)
