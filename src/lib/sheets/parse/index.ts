export {csvSheets} from './csv.ts'
export {parseSheets} from './parse-sheet.ts'
