// The thread in which an .xls or .xlsb is read.

import {answerWithSheets} from '#lib/sheets'
import {binarySheets} from './binary-workbook.ts'

// the library prints what it finds odd, which would land in the log or within the JSON of a command
Object.assign(console, {log() {}, warn() {}, error() {}})

await answerWithSheets(binarySheets)
