// Encodes a ledger's procurement columns (buying office, project, subject, method and status) as numbers.
import {normaliseForMatching} from '#lib/tables'
import {
  extractPurchaseSubject,
  isProjectNumber,
  parseContractStatus,
  parseProcurementMethod,
} from '../ledger/procurement.ts'
import {groupAdjacentLinesByBuyer, type NumericLedger} from './book.ts'

/** Hashes a text to 48 bits. Collisions are very unlikely among 500,000 texts, so the texts need not stay in memory. */
function hashText(text: string): number {
  let high = 0x811c9dc5
  let low = 0x9e3779b9
  for (let place = 0; place < text.length; place++) {
    high = Math.imul(high ^ text.charCodeAt(place), 0x01000193)
    low = Math.imul(low ^ (low >>> 15) ^ text.charCodeAt(place), 0x5bd1e995)
  }
  return (high >>> 0) * 2 ** 16 + (low >>> 16)
}

type Value = string | number | null
type Row = Record<'office' | 'project' | 'place' | 'description' | 'method' | 'status', Value>

const maxCached = 5000

/** Memoises a text conversion, because the same few values occur in thousands of rows. */
function cached(read: (text: string) => number) {
  const known = new Map<Value, number>()
  const compute = (value: Value) => read(String(value ?? ''))
  return (value: Value): number => {
    if (known.size >= maxCached) known.clear()
    return known.getOrInsertComputed(value, compute)
  }
}

export function createProcurementEncoders() {
  const offices = new Map<number, number>()
  const office = cached((text) => offices.getOrInsert(hashText(normaliseForMatching(text)), offices.size))
  const subject = cached((text) => {
    const topic = extractPurchaseSubject(text)
    return topic === '' ? Number.NaN : hashText(topic)
  })
  const method = cached(parseProcurementMethod)
  const status = cached(parseContractStatus)
  return {
    office: (row: Row) => office(row.office),
    subject: (row: Row) => subject(row.description),
    method: (row: Row) => method(row.method),
    status: (row: Row) => status(row.status),
    // Without a project number, identify the project by the row's position in the uploaded file. A file row that names
    // several winning bidders becomes several ledger rows, and this keeps them in one project.
    project: ({project, place}: Row) => (isProjectNumber(String(project)) ? hashText(String(project)) : Number(place)),
  }
}

/**
 * Gives each office its own document number series, unless the numbers are more consecutive when all offices are
 * combined. Agencies number their documents separately, while the divisions of one agency share a register.
 */
export async function splitNumberSeriesByOffice(book: NumericLedger): Promise<void> {
  const {office, series, serial} = book
  if (series.length === 0 || !office.some((each) => each > 0)) return
  const follows = (a: number, b: number) => series[a] === series[b] && serial[b] === serial[a]! + 1
  const pairs = (lines: Int32Array, is: typeof follows) =>
    lines.reduce((count, line, at) => count + Number(at > 0 && is(lines[at - 1]!, line)), 0)
  const together = pairs(await book.sorted([series, serial]), follows)
  const lines = await book.sorted([office, series, serial])
  if (together > pairs(lines, (a, b) => office[a] === office[b] && follows(a, b))) return
  let next = 0
  for (const run of groupAdjacentLinesByBuyer(book, lines, (a, b) => series[a] === series[b], 1)) {
    for (const line of run) series[line] = next
    next += 1
  }
}
