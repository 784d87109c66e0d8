// Generates a workbook with a year of invented payments or contracts, as a spreadsheet program saves it: with shared
// strings, and dates as formatted serial numbers.
import {Readable} from 'node:stream'
import {buffer} from 'node:stream/consumers'
import {ZipFile} from 'yazl'
import {columnName} from '#lib/sheets'
import {buildXlsxBoilerplateParts} from '#lib/sheets/workbook-frame.ts'
import {cellStyleIds} from '#lib/sheets/written-cell.ts'

const headings = ['เลขที่เอกสาร', 'วันที่', 'ผู้รับเงิน', 'เลขที่ใบแจ้งหนี้', 'รหัสบัญชี', 'รายการ', 'หน่วยเบิกจ่าย', 'จำนวนเงิน']
const expenseDescriptions = ['ค่าวัสดุสำนักงาน', 'ค่าจ้างเหมาบริการ', 'ค่าซ่อมแซมครุภัณฑ์', 'ค่าใช้จ่ายในการฝึกอบรม', 'ค่าน้ำมันเชื้อเพลิง']
/** The spreadsheet serial number of 1 October 2025. */
const firstDay = 45_931
const xmlNamespace = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'

function* payments(count: number): Generator<(string | number)[]> {
  let seed = 2570
  const below = (limit: number) => {
    seed = (seed * 48_271) % 2_147_483_647
    return seed % limit
  }
  yield headings
  for (let at = 0; at < count; at += 1)
    yield [
      `PV69-${String(at + 1).padStart(6, '0')}`,
      firstDay + Math.floor((at * 365) / count),
      `ห้างหุ้นส่วนจำกัด มุกดาการค้า ${below(5000)}`,
      `IV${below(1e9)}`,
      5_104_010_100 + below(40),
      `${expenseDescriptions[below(expenseDescriptions.length)]} โครงการที่ ${below(10_000)}`,
      `สำนักงานที่ ${below(40)}`,
      Math.round(10 ** (4 + below(4e6) / 1e6)) / 100,
    ]
}

const projectHeadings = [
  'รหัสโครงการ',
  'ชื่อโครงการ',
  'ชื่อหน่วยงาน',
  'วิธีจัดซื้อฯ',
  'งบประมาณ(บาท)',
  'ราคากลาง(บาท)',
  'ราคาตกลงซื้อ/จ้าง',
]

/**
 * Yields the generated payments as contracts under the headings of e-GP (the government procurement system), with every
 * column that the procurement tests read.
 */
function* contracts(count: number): Generator<(string | number)[]> {
  yield ['เลขที่สัญญา', 'วันที่ลงนามสัญญา', 'ชื่อผู้ชนะ', ...projectHeadings, 'งบสัญญา(บาท)', 'สถานะสัญญา']
  yield* payments(count)
    .drop(1)
    .map(([number = '', day = 0, party = '', , , name = '', office = '', amount = 0], at) => {
      const ceiling = Math.ceil(Number(amount)) - (at % 100 === 0 ? 10 : 0)
      const project = [
        68_100_000_000 + at,
        name,
        office,
        at % 10 === 0 ? 'e-bidding' : 'เฉพาะเจาะจง',
        ceiling,
        ceiling,
        amount,
      ]
      return [number, day, party, ...project, amount, at % 3 === 0 ? 'ระหว่างดำเนินการ' : 'สิ้นสุดสัญญา']
    })
}

export async function paymentsWorkbook(count: number, kind: 'payments' | 'contracts'): Promise<Buffer> {
  const shared = new Map<string, number>()
  const cellXml = (row: number) => (cell: string | number, column: number) => {
    const kind = typeof cell === 'string' ? ' t="s"' : column === 1 ? ` s="${cellStyleIds.date}"` : ''
    const value = typeof cell === 'string' ? shared.getOrInsert(cell, shared.size) : cell
    return `<c r="${columnName(column)}${row}"${kind}><v>${value}</v></c>`
  }
  const rows = Array.from(
    {payments, contracts}[kind](count),
    (cells, at) => `<row r="${at + 1}">${cells.map(cellXml(at + 1)).join('')}</row>`,
  )
  const texts = Array.from(shared.keys(), (text) => `<si><t>${text}</t></si>`)
  const related = `<Relationship Id="texts" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/sharedStrings" Target="sharedStrings.xml"/>`
  const zip = new ZipFile()
  for (const [name, xml] of buildXlsxBoilerplateParts('รายการจ่าย'))
    zip.addBuffer(Buffer.from(name.endsWith('workbook.xml.rels') ? xml.replace('</Rel', `${related}</Rel`) : xml), name)
  const add = (name: string, xml: string[]) => zip.addReadStream(Readable.from([Buffer.from(xml.join(''))]), name)
  add('xl/sharedStrings.xml', [`<sst ${xmlNamespace}>`, texts.join(''), '</sst>'])
  add('xl/worksheets/sheet1.xml', [`<worksheet ${xmlNamespace}><sheetData>`, rows.join(''), '</sheetData></worksheet>'])
  zip.end()
  return buffer(zip.outputStream)
}
