// The parsers of the spreadsheet formats. They run in the calling thread; `readSheets` runs them in a worker.

export {parseCsvSheets} from './csv.ts'
export {parseSheets} from './parse-sheet.ts'
export {decodeEntities, isXmlTrue, scanXmlText} from './xml.ts'
