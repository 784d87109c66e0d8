import test from 'ava'
import * as fc from 'fast-check'
import {type Cell, type MergedRange, unpackRows} from '#lib/sheets'
import {type ImportAnswers, listUnansweredImportQuestions} from '#lib/tables'
import {parseContractAwardCell, parseContractCell} from '#modules/audit/analytics/ledger/joint-cells.ts'
import type {LedgerKind} from '#modules/audit/analytics/ledger/ledger.ts'
import {type ParsedLedgerRow, parseLedgerRows} from '#modules/audit/analytics/ledger/read-rows.ts'
import {addDays, formatBaht, formatDay, thaiDigits} from '#thai'
import {
  buildProcurementExportRow,
  egpHeadings2569,
  procurementExportHeadings2568,
} from '../../../../support/modules/audit/procurement.ts'

type Line = string | Cell[]
type Options = {kind?: LedgerKind; merges?: MergedRange[]; answers?: ImportAnswers; more?: Line[][]}

function read(lines: Line[], {kind = 'contracts', merges = [], answers = {}, more = []}: Options = {}) {
  const cellsOf = (line: Line) => (typeof line === 'string' ? line.split('|').map((cell) => cell || null) : line)
  const sheets = [lines, ...more].map((own, sheet) => ({
    name: `เดือน ${sheet}`,
    from1904: false,
    merges,
    rows: own.map((line, at) => ({row: at + 1, cells: cellsOf(line)})),
  }))
  const all = parseLedgerRows(sheets, {kind, answers, today: '2027-01-15'})
  const rows = all.pieces.flatMap((piece) => unpackRows<ParsedLedgerRow>(piece))
  const open = listUnansweredImportQuestions(all.reading)
  const brief = rows.map(({number, day, party, amount, unread}) =>
    [number, day, party, amount, ...(unread ? [unread] : [])].join('|'),
  )
  const remarks = all.reading.remarks.map(({problem}) => problem.key).join()
  return {kind: all.kind, rows, open, remarks, brief: [...brief, ...open.map(({id}) => id)]}
}

const contract = buildProcurementExportRow({name: 'ซื้อโต๊ะ', seller: 'ร้าน ก', baht: 300, project: 700, ceiling: 800}, 0)

test('exports of the government procurement system in the 2568 and 2569 layouts are imported without manual column mapping, even when cells are misaligned with their headings', (t) => {
  const files = [
    [egpHeadings2569, contract],
    [procurementExportHeadings2568, contract],
    [procurementExportHeadings2568.filter((heading) => !heading.includes('Eng')), contract],
    [procurementExportHeadings2568, contract.flatMap((cell, at) => (at >= 14 && at <= 16 ? [cell, 'Don Tan'] : cell))],
    [egpHeadings2569, contract.with(7, null)],
  ]
  for (const [at, lines] of files.entries()) {
    const {brief, rows, remarks} = read(lines)
    t.deepEqual(brief, ['1/2569|2025-11-03|ร้าน ก|30000'], String(at))
    t.like(rows[0], {office: 'ที่ทำการปกครองอำเภอดอนตาล กรมการปกครอง', method: 'เฉพาะเจาะจง', status: 'สิ้นสุดสัญญา'})
    t.like(rows[0], {budget: 1800_00, referencePrice: 800_00, projectPrice: 700_00, reference: '68110000001'})
    t.is(remarks.includes('shifted'), at === 1)
  }
})

test('a known procurement layout that is uploaded as payments is read as contracts, with a warning', (t) => {
  const {kind, remarks} = read([egpHeadings2569, contract], {kind: 'payments'})
  t.is(kind, 'contracts')
  t.regex(remarks, /egp2569.*asContracts/)
})

test('the ITA procurement list is read as a ledger without dates, skipping its total row and keeping cancelled purchases', (t) => {
  const {brief, remarks} = read(
    [
      'ที่|ปีงบประมาณ|ชื่อหน่วยงาน|ประเภทหน่วยงาน|ชื่อรายการของงานที่ซื้อหรือจ้าง|วงเงินงบประมาณที่ได้รับจัดสรร (บาท)|แหล่งที่มาของงบประมาณ|สถานะการจัดซื้อจัดจ้าง|วิธีการจัดซื้อจัดจ้าง|ราคากลาง (บาท)|ราคาที่ตกลงซื้อหรือจ้าง (บาท)|รายชื่อผู้ประกอบการที่ได้รับการคัดเลือก|เลขที่โครงการในระบบ e-GP',
      '1|2568|อบต. ก|อบต.|ซื้อโต๊ะ|900|รายได้|สิ้นสุดสัญญาแล้ว|วิธีเฉพาะเจาะจง|900|๘๕๐|ร้าน ก|68110000001',
      '2|2568|อบต. ก|อบต.|ซื้อตู้|500|รายได้|ยกเลิกการดำเนินการ|วิธีเฉพาะเจาะจง',
      '3|2568|อบต. ก|อบต.',
      '|||||1,400||||900|850',
    ],
    {
      more: [
        [
          'คำอธิบาย',
          'คอลัมน์|องค์ประกอบด้านข้อมูล|คำอธิบาย',
          'H|ชื่อรายการของงานที่ซื้อหรือจ้าง|ระบุชื่อ',
          'N|ราคาที่ตกลงซื้อหรือจ้าง (บาท)|ระบุราคา',
        ],
      ],
    },
  )
  t.deepEqual(brief, ['||ร้าน ก|85000', '|||'])
  t.regex(remarks, /layout\.ita.*noDays/)
})

test('when a date column has an unknown heading, the import asks the user whether to map or ignore the column', (t) => {
  const lines = ['เมื่อ|ผู้ขาย|จำนวนเงิน', '5/10/2569|ก|7']
  const [{id = ''} = {}] = read(lines).open
  t.deepEqual(read(lines, {answers: {[id]: 'day'}}).brief, ['|2026-10-05|ก|700'])
  t.deepEqual(read(lines, {answers: {[id]: 'unread'}}).brief, ['||ก|700'])
})

test('column headings that are split over two unmerged rows are combined and recognised', (t) => {
  for (const head of [
    ['เลขที่|วันที่|ชื่อ|จำนวนเงิน', 'เอกสาร|จ่าย|ผู้ขาย|(บาท)'],
    ['เลขที่|วันที่|ผู้ขาย|จำนวนเงิน', 'เอกสาร|||(บาท)'],
    ['เลขที่|วันที่|ผู้ขาย|จำนวนเงิน', 'ฎีกา'],
    ['เลข|วัน เดือน|ผู้รับ|จำนวน', 'เอกสาร|ปี|เงิน|เงิน'],
    ['เลขที่|วันที่|ผู้ขาย|จำนวนเงิน', 'ตามทะเบียน|โอน|หรือตัวแทน|ที่โอน'],
    ['เลขที่|||จำนวนเงิน', 'เอกสาร|วันที่|ผู้ขาย|(บาท)'],
  ])
    t.deepEqual(
      read(['ทะเบียนคุม', ...head, '1|5/10/2569|ก|7'], {kind: 'payments'}).brief,
      ['1|2026-10-05|ก|700'],
      head[1],
    )
})

const titles = ['||||||||แบบ สขร.1', 'สรุปผลการดำเนินการจัดซื้อจัดจ้างในรอบเดือน พฤศจิกายน 2568', 'เทศบาลตำบลริมโขง']
const left = 'ลำดับที่|งานที่จัดซื้อหรือจัดจ้าง|วงเงินที่จะซื้อหรือจ้าง|ราคากลาง|วิธีซื้อหรือจ้าง|รายชื่อผู้เสนอราคาและราคาที่เสนอ'
const winner = 'ผู้ได้รับการคัดเลือกและราคาที่ตกลงซื้อหรือจ้าง'
const right = 'เหตุผลที่คัดเลือกโดยสรุป|เลขที่และวันที่ของสัญญาหรือข้อตกลงในการซื้อหรือจ้าง'
const monthly = `${left}|${winner}|${right}`
const bought = '1|ซื้อโต๊ะ|2,000|2,000|เฉพาะเจาะจง|1. ร้าน ก 1,480 บาท\n2. ร้าน ข 1,900 บาท'
const inOneRow = `${bought}|ร้าน ก\n๑,๔๘๐.๐๐ บาท|ต่ำสุด|เลขที่ ๗/๒๕๖๙ ลว. ๓ พ.ย. ๖๘`
const expected = '7/2569|2025-11-03|ร้าน ก|148000'

test('the monthly procurement form สขร.1 gives the same row in all of its cell layouts', (t) => {
  const inColumns = `${bought}|ร้าน ก|1480|ต่ำสุด|7/2569|3/11/2568`
  const files = [
    [monthly, inOneRow],
    [monthly, '(1)|(2)|(3)|(4)|(5)|(6)|(7)|(8)|(9)', inOneRow, '||2,000|2,000|||1,480'],
    [monthly, `${bought}|ร้าน ก|ต่ำสุด|7/2569`, '|ทำงาน|||||1,480.-||วันที่ 3 พ.ย. 2568', '|||||ร้าน ค 1,950 บาท'],
    [`${left}|${winner}||${right}`, inColumns],
    [`${left}|${winner}||${right}`, '||||||ชื่อ|ราคา||เลขที่|วันที่', inColumns],
    [`${left}|${winner}||${right}`, '||(บาท)|(บาท)|||ผู้ได้รับการคัดเลือก|ราคาที่ตกลง (บาท)||เลขที่|ลงวันที่', inColumns],
    [`${left}|ผู้ได้รับการคัดเลือก|ราคาที่ตกลงซื้อหรือจ้าง|เหตุผล|เลขที่สัญญา/ข้อตกลง|วันที่ของสัญญา/ข้อตกลง`, inColumns],
    [
      'ลำดับ|งานที่จัดซื้อ|วงเงินที่จะ|ราคากลาง|วิธีซื้อ|รายชื่อผู้เสนอราคา|ผู้ได้รับการคัดเลือก|เหตุผลที่คัดเลือก|เลขที่และวันที่ของสัญญา',
      'ที่|หรือจัดจ้าง|ซื้อหรือจ้าง||หรือจ้าง|และราคาที่เสนอ|และราคาที่ตกลงซื้อหรือจ้าง|โดยสรุป|หรือข้อตกลงในการซื้อหรือจ้าง',
      inOneRow,
    ],
    [
      'ลำดับ|งานจัดซื้อจัดจ้าง|วงเงินที่|ราคากลาง|วิธีซื้อ/จ้าง|ผู้เสนอราคาและ|ผู้ได้รับการคัดเลือกและ|เหตุผล|เลขที่และวันที่',
      '||จัดซื้อ/จ้าง|(บาท)||ราคาที่เสนอ|ราคาที่ตกลงซื้อหรือจ้าง||ของสัญญาหรือข้อตกลง',
      '||(บาท)||||||ในการซื้อหรือจ้าง',
      inOneRow,
    ],
  ]
  for (const [at, lines] of files.entries()) {
    const {brief, rows} = read([...titles, ...lines])
    t.deepEqual([at, brief, rows[0]?.budget, rows[0]?.method], [at, [expected], 2000_00, 'เฉพาะเจาะจง'])
  }
  const merges = [0, 1, 2, 3, 4, 6, 7, 8].map((at) => ({top: 2, bottom: 3, left: at, right: at}))
  t.deepEqual(read([monthly, inOneRow, '|||||ร้าน ค 1,950 บาท'], {merges}).brief, [expected])
})

test('a สขร.1 workbook with monthly sheets is read without its page headers, totals, signatures and empty months', (t) => {
  const foot = [
    '|รวมทั้งสิ้น|4,000||||2,960 บาท',
    '|ลงชื่อ.......|||||ลงชื่อ.......',
    '|(นายสม ใจดี)|||||(นางศรี มีสุข)',
    '|เจ้าหน้าที่|||||หัวหน้าเจ้าหน้าที่',
  ]
  const page = [...titles, monthly, inOneRow]
  const {brief} = read([...page, ...page, ...foot], {
    more: [
      [...titles, monthly, '-|ไม่มีการจัดซื้อจัดจ้าง|-|-|-|-|-|-|-'],
      [...page, ...foot.slice(1)],
    ],
  })
  t.deepEqual(brief, [expected, expected, expected])
})

test('a cell with several winning bidders is split into one row per bidder, and ambiguous amounts and dates are marked as unreadable', (t) => {
  const {brief} = read([
    monthly,
    `${bought}|1. ร้าน ก 1,480 บาท\n2. สมใจ 300 บาท|ต่ำสุด|7/2569 ลว 3/11/68\n8/2569 ลว 4/11/68`,
    `${bought}|ร้าน ก 1,900 บาท ลดเหลือ 1,800 บาท|ต่ำสุด|9/2569`,
    `${bought}|ร้าน 99|ต่ำสุด|10/2569 ลว. 31 พ.ย. 68`,
  ])
  t.deepEqual(brief, [
    expected,
    '8/2569|2025-11-04|สมใจ|30000',
    '9/2569||ร้าน ก||{"amount":"ร้าน ก 1,900 บาท ลดเหลือ 1,800 บาท"}',
    '10/2569||ร้าน 99||{"amount":"ร้าน 99","day":"10/2569 ลว. 31 พ.ย. 68"}',
  ])
})

const digits = fc.constantFrom(thaiDigits, (text: string) => text)

test('a winning bidder and a price in one cell are split, whatever separates them', async (t) => {
  const names = fc.constantFrom(
    'ร้านริมโขง',
    'บริษัท มุก (2018) จำกัด',
    'หจก.ภูผา 99',
    'ร้าน ๗ ดาว',
    'ร้านถูกราคา',
    'A.B. Co., Ltd.',
  )
  const joints = fc.constantFrom(' ', '\n', '\r\n', ' / ', '\nราคาที่ตกลง ', ' เป็นเงิน ', ' เสนอราคา ', ' : ')
  const units = fc.constantFrom('', ' บาท', 'บาท', '.-', ' บาท (รวมภาษี)')
  const parts = fc.property(
    names,
    joints,
    fc.integer({min: 1, max: 1e10}),
    fc.constantFrom(1, 100),
    units,
    digits,
    (party, joint, size, times, unit, write) => {
      const amount = size * times
      t.deepEqual(parseContractAwardCell(party + joint + write(formatBaht(amount)) + unit, amount), [{party, amount}])
    },
  )
  await fc.assert(parts, {seed: 2569, numRuns: 400})
  t.deepEqual(parseContractAwardCell('ร้าน ก 1, 480.00 บาท', null), [{party: 'ร้าน ก', amount: 1480_00}])
  t.deepEqual(parseContractAwardCell('ร้าน ก 1,480\nร้าน ข 300', null), [{party: 'ร้าน ก', amount: null}])
})

test('a contract number and a date in one cell are split, whatever separates them', async (t) => {
  const numbers = fc.constantFrom('1/2569', '12/69', 'ใบสั่งจ้าง 3/2569', 'CNTR-00012/69', 'มห 0017.3/45', '681114000123')
  const joints = fc.constantFrom(' ', '\n', ' ลงวันที่ ', ' ลว.', 'ลว ', '\nวันที่ ', ', ', ' / ')
  const forms = fc.constantFrom('short', 'long', 'numeric')
  const parts = fc.property(
    numbers,
    joints,
    fc.nat(3000),
    forms,
    fc.boolean(),
    digits,
    (number, joint, step, form, isShort, write) => {
      const day = addDays('2020-01-01', step)
      const text = formatDay(day, 'th', form).replace(/25(?=\d\d$)/, isShort ? '' : '25')
      t.deepEqual(parseContractCell(write(number + joint + text)), [{number, day}])
    },
  )
  await fc.assert(parts, {seed: 2569, numRuns: 400})
  t.deepEqual(parseContractCell('วันที่ 3/11/25 เลขที่ 7/2569'), [{number: '7/2569', day: '2025-11-03'}])
  t.deepEqual(parseContractCell('1/11/68 ลว. 3/11/68'), [{number: '1/11/68', day: '2025-11-03'}])
})

test('a combined cell of more than 2,000 characters is not parsed', (t) => {
  const award = 'ร้าน ก 1,480.00 บาท'
  t.deepEqual(parseContractAwardCell(award.padEnd(2000), null), [{party: 'ร้าน ก', amount: 1480_00}])
  t.deepEqual(parseContractAwardCell(award.padEnd(2001), null), [{party: null, amount: null}])
  const contract = '12/2569 ลงวันที่ 2 มี.ค. 2569'
  t.deepEqual(parseContractCell(contract.padEnd(2000)), [{number: '12/2569', day: '2026-03-02'}])
  t.deepEqual(parseContractCell(contract.padEnd(2001)), [{number: null, day: null}])
})

test('saved column choices from other imports do not override a known layout', (t) => {
  const answers = {'column:ledger:contracts:วันที่ประกาศ': 'day', 'column:ledger:contracts:ลำดับ': 'number'}
  t.deepEqual(read([procurementExportHeadings2568, contract], {answers}).brief, ['1/2569|2025-11-03|ร้าน ก|30000'])
  t.deepEqual(read(['ลำดับ|วันที่ประกาศ|ผู้ขาย|จำนวนเงิน', '9|5/10/2569|ก|7'], {answers}).brief, ['9|2026-10-05|ก|700'])
})
