// The worker thread in which `readSheets` parses a file.

import {answerWithSheets} from '#lib/sheets'
import {parseSheets} from './parse-sheet.ts'

await answerWithSheets(parseSheets)
