// The thread in which an .xls or .xlsb is read.

import {serveSheetParserInWorker} from '#lib/sheets'
import {parseBinarySheets} from './binary-workbook.ts'

// Silence SheetJS, whose warnings would end up in the log or in a command's JSON output.
Object.assign(console, {log() {}, warn() {}, error() {}})

await serveSheetParserInWorker(parseBinarySheets)
