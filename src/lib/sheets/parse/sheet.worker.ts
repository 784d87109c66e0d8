// The worker thread in which `readSheets` parses a file.

import {serveSheetParser} from '#lib/sheets'
import {parseSheets} from './parse-sheet.ts'

await serveSheetParser(parseSheets)
