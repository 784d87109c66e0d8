// The thread of readSheets.

import {answerWithSheets} from '#lib/sheets'
import {parseSheets} from './parse-sheet.ts'

await answerWithSheets(parseSheets)
