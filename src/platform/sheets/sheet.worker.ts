// The thread of readSheets.
import {parseSheets} from './parse-sheet.ts'
import {answerWithSheets} from './sheet-thread.ts'

await answerWithSheets(parseSheets)
