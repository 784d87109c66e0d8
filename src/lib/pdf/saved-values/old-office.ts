// Keeps the saved values of .doc, .xls and .ppt files. The streams are edited in place, because they refer to their
// records by position. Record types are those of [MS-DOC], [MS-XLS] and [MS-PPT].

/** Word's type codes for PAGE, NUMPAGES, SECTION and SECTIONPAGES. */
const pageFieldTypes = new Set([33, 26, 65, 66])
/** MACROBUTTON, SYMBOL, EMBED, FORMCHECKBOX, FORMDROPDOWN, ADVANCE, CONTROL, HYPERLINK and SHAPE calculate nothing. */
const literalFieldTypes = new Set([51, 57, 58, 71, 83, 84, 87, 88, 95])
/** The codes of the Word fields that are saved without their text: EQ, AUTONUMOUT, AUTONUMLGL, AUTONUM and LISTNUM. */
const unsavedFieldTypes = new Set([49, 52, 53, 54, 90])
/** For a field of the type AUTOTEXT, LibreOffice prints the saved text and loads nothing. */
const autoTextFieldType = 79
const fieldMarks = {begin: 0x13, separator: 0x14, end: 0x15}

/**
 * Freezes the fields of one field table, which has a mark and a type for each beginning, separator and end of a field.
 * LibreOffice takes the type from there, regardless of the field's code. This also disables the fields that load
 * external content.
 * @throws if a value cannot be printed as Word shows it
 */
export function freezeWordFieldTable(entries: Buffer, isRepeated: boolean): void {
  const isInCode: boolean[] = []
  for (let at = 0; at < entries.length; at += 2) {
    const mark = entries.readUInt8(at) & 0x1f
    if (mark !== fieldMarks.begin) isInCode.pop()
    if (mark === fieldMarks.separator) isInCode.push(false)
    if (mark !== fieldMarks.begin) continue
    const type = entries.readUInt8(at + 1)
    const followsPage = isRepeated && pageFieldTypes.has(type)
    if (unsavedFieldTypes.has(type) || (followsPage && isInCode.includes(true))) throw new Error('no saved text')
    if (!followsPage && !literalFieldTypes.has(type)) entries.writeUInt8(autoTextFieldType, at + 1)
    isInCode.push(true)
  }
}

const sheetRecords = {
  formula: 0x06,
  header: 0x14,
  footer: 0x15,
  pivotTable: 0xb0,
  conditionalFormat: 0x1b1,
  ignored: 0x1c0,
  blank: 0x201,
  number: 0x203,
  label: 0x204,
  booleanOrError: 0x205,
  string: 0x207,
}
/** The records that hold a formula for a range of cells: Array, Table and ShrFmla. */
const rangeFormulaRecords = new Set([0x221, 0x236, 0x4bc])
const resultKinds = {text: 0, error: 2, empty: 3}

/** Turns a Formula record into the cell record of its saved result. Both begin with the row, column and format. */
function freezeFormula(record: Buffer): void {
  const kind = record.readUInt8(10)
  if (record.readUInt16LE(16) !== 0xffff) record.writeUInt16LE(sheetRecords.number)
  else if (kind === resultKinds.text || kind === resultKinds.empty) record.writeUInt16LE(sheetRecords.blank)
  else {
    record.writeUInt16LE(sheetRecords.booleanOrError)
    record.set([record.readUInt8(12), Number(kind === resultKinds.error)], 10)
  }
}

/** Joins a formula's cell and the String record that holds its result into a Label record, which ends where that did. */
function freezeTextResult(workbook: Buffer, formulaAt: number, stringAt: number): void {
  const cell = Buffer.from(workbook.subarray(formulaAt + 4, formulaAt + 10))
  const length = workbook.readUInt16LE(stringAt + 2) + cell.length
  const labelAt = stringAt - cell.length
  workbook.writeUInt16LE(sheetRecords.ignored, formulaAt)
  workbook.writeUInt16LE(labelAt - formulaAt - 4, formulaAt + 2)
  workbook.writeUInt16LE(sheetRecords.label, labelAt)
  workbook.writeUInt16LE(length, labelAt + 2)
  cell.copy(workbook, labelAt + 4)
}

/** Blanks the codes in a header or footer that would print the conversion's own date, time, file name or path. */
function blankConversionCodes(text: Buffer): void {
  const encoding = text[2] === 1 ? 'utf16le' : 'latin1'
  const blanked = text.toString(encoding, 3).replace(/&[&DTFZ]/g, (code) => (code === '&&' ? code : '  '))
  text.write(blanked, 3, encoding)
}

/** A call of RAND, NOW or TODAY: the token PtgFunc in each of its three classes, and the function's number. */
const volatileCalls = [0x21, 0x41, 0x61].flatMap((token) => [63, 74, 221].map((id) => Buffer.of(token, id, 0)))

/** Whether a CF record depends on the date or on chance. The record ends with its two formulas. */
function isVolatileCondition(record: Buffer): boolean {
  const formulas = record.subarray(record.length - record.readUInt16LE(6) - record.readUInt16LE(8))
  return volatileCalls.some((call) => formulas.includes(call))
}

/**
 * Replaces the formulas of an .xls workbook by their saved results.
 * @throws if it has a pivot table or a volatile conditional format, which LibreOffice would calculate again
 */
export function freezeWorkbookRecords(workbook: Buffer): void {
  let formulaAt: number | null = null
  for (let at = 0, end = 0; at + 4 <= workbook.length; at = end) {
    end = at + 4 + workbook.readUInt16LE(at + 2)
    const type = workbook.readUInt16LE(at)
    const isHeader = type === sheetRecords.header || type === sheetRecords.footer
    if (type === sheetRecords.pivotTable) throw new Error('pivot table')
    if (type === sheetRecords.conditionalFormat && isVolatileCondition(workbook.subarray(at, end)))
      throw new Error('volatile conditional format')
    if (isHeader && end > at + 7) blankConversionCodes(workbook.subarray(at + 4, end))
    if (type === sheetRecords.formula) freezeFormula(workbook.subarray(at, end))
    if (type === sheetRecords.string && formulaAt !== null) freezeTextResult(workbook, formulaAt, at)
    if (rangeFormulaRecords.has(type)) workbook.writeUInt16LE(sheetRecords.ignored, at)
    else formulaAt = type === sheetRecords.formula ? at : null
  }
}

const slideRecords = {
  notes: 0x3f0,
  master: 0x3f8,
  placeholder: 0xbc3,
  handout: 0xfc9,
  footers: 0xfd9,
  footerSettings: 0xfda,
  shape: 0xf004,
}
/** DateTimeMCAtom and RTFDateTimeMCAtom. */
const dateRecords = new Set([0xff7, 0x1015])
const notesFootersInstance = 4
const showsTodaysDate = 0b11

/** Yields the records of a container. */
function* listSlideRecords(container: Buffer) {
  for (let at = 0, end = 0; at + 8 <= container.length; at = end) {
    end = at + 8 + container.readUInt32LE(at + 4)
    const head = container.readUInt16LE(at)
    const type = container.readUInt16LE(at + 2)
    yield {type, instance: head >> 4, isContainer: (head & 0xf) === 0xf, body: container.subarray(at + 8, end)}
  }
}

const isPlaceholder = (shape: Buffer): boolean =>
  listSlideRecords(shape).some(
    ({type, isContainer, body}) => type === slideRecords.placeholder || (isContainer && isPlaceholder(body)),
  )

/** Whether a slide of a .ppt file shows the current date or time. The format saves no text for it. */
export const hasCurrentDate = (container: Buffer, isMaster = false): boolean =>
  listSlideRecords(container).some(({type, instance, isContainer, body}) => {
    if (type === slideRecords.footerSettings) return (body.readUInt16LE(2) & showsTodaysDate) === showsTodaysDate
    if (!isContainer) return dateRecords.has(type)
    const isUnprinted =
      type === slideRecords.notes ||
      type === slideRecords.handout ||
      (type === slideRecords.footers && instance === notesFootersInstance) ||
      (type === slideRecords.shape && isMaster && isPlaceholder(body))
    return !isUnprinted && hasCurrentDate(body, isMaster || type === slideRecords.master)
  })
