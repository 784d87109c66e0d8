// The import columns of each ledger type, with the headings used by New GFMIS Thai (government accounting), e-GP
// (government procurement) and manual registers.
import type {Column, ImportTableDefinition, KnownTableLayout} from '#lib/tables'
import {type LedgerField, type LedgerKind, maxLedgerRows} from './ledger.ts'
import {sideMarkColumn, sideWords} from './side-marks.ts'

/**
 * The columns that an imported ledger can have. A balance may be split into debit and credit, and a document number may
 * have a separate `book` number. Exports of e-GP, the government procurement system, add `subOffice` and `methodGroup`.
 * In the procurement form สขร.1, `award` holds the winner and price, and `contract` the contract's number and date.
 * `side` marks the amount as a debit or a credit.
 */
export type LedgerImportField =
  | LedgerField
  | 'side'
  | 'book'
  | 'subOffice'
  | 'methodGroup'
  | 'enteredOn'
  | 'announcedOn'
  | 'award'
  | 'contract'
  | `${'opening' | 'closing'}${'Debit' | 'Credit'}`

type Names = [heading: string, ...also: (string | RegExp)[]]

const column = (
  field: LedgerImportField,
  kind: Column['kind'],
  [heading, ...also]: Names,
  more = {},
): Column<LedgerImportField> => ({
  field,
  kind,
  heading,
  also,
  ...more,
})

const number = (...names: Names) =>
  column(
    'number',
    'code',
    [...names, 'เลขที่เอกสาร', 'เลขเอกสาร', 'ที่เอกสาร', 'เลขที่', /^(?:doc(?:ument)?|trans(?:action)?)n(?:o|umber)$/],
    {
      key: true,
    },
  )

const day = (...names: Names) =>
  column('day', 'day', [...names, 'วันที่เอกสาร', 'วันที่', 'วันเดือนปี', 'ว/ด/ป', 'Posting date', 'Date'], {
    needed: true,
    dispensable: true,
  })

const party = (...names: Names) => column('party', 'text', names, {key: true})

const amountHeadings = ['จำนวนเงินรวม', 'รวมเป็นเงิน', 'เป็นเงิน', 'ยอดเงิน', 'ยอดรวม', 'Amount']
/**
 * Matches other headings that could be the amount column: any money heading except a tax, rate, balance, budget or
 * project total.
 */
const otherAmountPattern =
  /^(?!.*(?:^(?:จำนวนเงิน|ยอด|มูลค่า)(?:ภาษี|หัก)|^(?:vat|tax)|ต่อหน่วย|ลิตร|คงเหลือ|ยกมา|ยกไป|สะสม|ราคากลาง|ที่เสนอ|ที่จะ|โครงการ|งบประมาณ(?!.*สัญญา)))(?:จำนวนเงิน|ยอด|มูลค่า|วงเงิน|ราคา|รวม|.*(?:สุทธิ|amount|total))/
const amount = (...names: Names) =>
  column('amount', 'money', [...names, 'จำนวนเงิน', ...amountHeadings], {needed: true, rivals: otherAmountPattern})

const payee = party(
  'ผู้รับเงิน',
  /^(?:ชื่อ)?(?:ผู้ขาย|ผู้รับเงิน|ผู้มีสิทธิ(?:รับเงิน)?|เจ้าหนี้|ร้านค้า|ผู้ขายผู้รับจ้าง|ผู้รับจ้าง)$/,
  'จ่ายให้',
  'สั่งจ่าย',
  /^(?:payee|vendor|supplier)(?:name)?$/,
)
const reference = column('reference', 'code', [
  'เลขที่อ้างอิง',
  /^(?:เลขที่)?(?:ใบแจ้งหนี้|ใบกำกับภาษี|ใบส่งของ|ใบเสร็จ(?:รับเงิน)?)$/,
  /^(?:การ|เอกสาร)?อ้างอิง$/,
  /^(?:reference|invoice)(?:no)?$/,
])
const accountNames: Names = ['รหัสบัญชี', /^(?:รหัส|เลขที่)?บัญชีแยกประเภท$/, /^(?:gl)?account(?:code|no)?$/, 'G/L']
const account = column('account', 'code', accountNames)
const description = (...more: (string | RegExp)[]) =>
  column('description', 'text', ['รายการ', ...more, 'รายละเอียด', 'คำอธิบาย', 'คำอธิบายรายการ', 'Description'])
const office = column('office', 'text', [
  'หน่วยงาน',
  /^(?:ชื่อ|รหัส)?(?:หน่วยเบิกจ่าย|ศูนย์ต้นทุน|หน่วยงาน)$/,
  'ส่วนราชการ',
  'Office',
])

const opening = '(?:(?:ยอด|คงเหลือ)*ยกมา|(?:ยอด|คงเหลือ)*ต้นงวด|opening(?:balance)?)'
const closing = '(?:(?:ยอด|คงเหลือ)*ยกไป|(?:ยอด|คงเหลือ)*ปลายงวด|(?:ยอด)?คงเหลือ|closing(?:balance)?|balance)'
const anchoredPattern = (...patterns: string[]) => new RegExp(`^${patterns.join('')}$`)
const debit = column('debit', 'money', ['เดบิต', anchoredPattern(sideWords.debit)])
const credit = column('credit', 'money', ['เครดิต', anchoredPattern(sideWords.credit)])

const buying = '(?:ใน|การ|จัด|ซื้อ|จ้าง|หรือ|และ)*'
const winner = '(?:ราย)?(?:ชื่อ)?ผู้(?:ที่)?(?:ชนะ(?:การเสนอราคา)?|ได้รับ(?:การ)?คัดเลือก|ประกอบการ)'
const award = `${winner}(?:และ)?ราคา(?:ที่)?(?:ตกลง)?${buying}(?:บาท)?`
const contract = `เลขที่(?:สัญญา)?(?:และ)?วันที่(?:ของ|สัญญา|หรือ|ข้อตกลง|ใบสั่ง)*${buying}`
const work = `(?:ชื่อ)?(?:รายการ(?:ของงาน|พัสดุ)?|งาน)(?:ที่)?(?:จะ)?(?=.)${buying}`

const contracts: readonly Column<LedgerImportField>[] = [
  {...number('เลขที่สัญญา', /^เลขที่(?:ของ)?(?:สัญญา|ใบสั่ง)(?!.*วันที่)/), fallback: [/^เลขคุมสัญญา/]},
  {
    ...day('วันที่', /^วัน(?:ที่)?(?:ลงนาม(?:ใน)?|ทำ|ของ)?(?:สัญญา|ใบสั่ง)/, 'ลงวันที่'),
    fallback: [/^วัน(?:ที่)?เริ่ม(?:ต้น)?สัญญา$/],
  },
  column('enteredOn', 'day', ['วันที่เกิดรายการ']),
  column('announcedOn', 'day', ['วันที่ประกาศ', anchoredPattern('วันที่ประกาศ', buying)]),
  column('contract', 'any', ['เลขที่และวันที่ของสัญญา', anchoredPattern(contract)], {gives: ['number', 'day'], key: true}),
  column('dueOn', 'day', ['วันสิ้นสุดสัญญา', /^วัน(?:ที่)?(?:สิ้นสุด|ครบกำหนด)/]),
  party('คู่สัญญา', new RegExp(`^(?!${award})${winner}|^${award}(?:รายชื่อ|ชื่อ|ผู้)`), ...(payee.also ?? []), 'Contractor'),
  column('award', 'money', ['ผู้ได้รับการคัดเลือกและราคา', anchoredPattern(award)], {gives: ['party', 'amount'], key: true}),
  column('reference', 'code', ['เลขที่อ้างอิง', /^(?:เลขที่|รหัส)โครงการ/]),
  description(/^ชื่อโครงการ/, anchoredPattern(work)),
  office,
  column('subOffice', 'text', ['หน่วยงานย่อย', 'ชื่อหน่วยงานย่อย']),
  column('method', 'term', ['วิธีจัดซื้อจัดจ้าง', anchoredPattern('(?:ชื่อ)?วิธี', buying, '(?:หา)?'), 'Method']),
  column('methodGroup', 'term', ['กลุ่มวิธีจัดซื้อจัดจ้าง', anchoredPattern('(?:ชื่อ)?กลุ่มวิธี', buying)]),
  column('status', 'term', ['สถานะสัญญา', anchoredPattern('สถานะ', buying), 'Status'], {fallback: ['สถานะโครงการ']}),
  column('budget', 'money', [
    'วงเงินงบประมาณ',
    /^(?:วงเงิน)?งบประมาณ(?:ที่ได้รับ(?:การ)?(?:จัดสรร)?|โครงการ)?$/,
    anchoredPattern('วงเงิน(?:ที่จะ|ที่|จะ|จัด)', buying),
    'Budget',
  ]),
  column('referencePrice', 'money', ['ราคากลาง', 'Reference price']),
  // The e-GP export repeats the whole project's price on each of its contracts.
  column('projectPrice', 'money', ['ราคารวมทั้งโครงการ', /^ราคา(?:ที่)?ตกลง.*ทุกสัญญา/]),
  amount(
    'จำนวนเงิน',
    /^(?:วงเงิน(?:งบประมาณ)?|มูลค่า|งบ)(?:ตาม|ใน)?สัญญา$/,
    /^ราคา(?:ที่)?ตกลง(?!.*ทุกสัญญา)/,
    new RegExp(`^${award}(?:ราคา|จำนวนเงิน)`),
    anchoredPattern('จำนวนเงินรวมที่', buying),
  ),
]

const layout = (name: string, marks: RegExp[], more: Partial<KnownTableLayout<LedgerImportField>> = {}) => ({
  name,
  remark: {key: `ledger.layout.${name}`},
  marks,
  ...more,
})

const procurementLayouts = [
  layout('egp2569', [/^รหัสโครงการ$/, /^วงเงินงบประมาณในสัญญา/]),
  layout('egp2568', [/^(?:รหัสโครงการ|ชื่อผู้ชนะ)$/, /^งบสัญญา/], {means: {projectPrice: /^ราคาตกลง/}, phantoms: /eng$/}),
  layout('ita', [/^วงเงินงบประมาณที่ได้รับ/, /^สถานะการจัดซื้อ/, /^ราคาที่ตกลง/]),
  layout('monthly', [/ผู้เสนอราคา|เหตุผล/, /ได้รับ(?:การ)?คัดเลือก/, /วิธี/], {wraps: true}),
]

const columns: Record<LedgerKind, readonly Column<LedgerImportField>[]> = {
  payments: [
    number('เลขที่เอกสาร', /^เลขที่(?:เอกสาร)?(?:ขอเบิก|ขบ|ฎีกา|ใบสำคัญ(?:จ่าย)?|จ่าย)$/),
    day('วันที่', /^วัน(?:ที่)?(?:สั่ง)?จ่าย(?:เงิน)?$/, 'วันที่ผ่านรายการ', 'วันผ่านรายการ', 'วันที่เบิก', /^pa(?:id|yment)date$/),
    column('dueOn', 'day', ['วันครบกำหนด', /^วัน(?:ที่)?ครบกำหนด(?:ชำระ|จ่าย)?(?:เงิน)?$/, 'Due date']),
    payee,
    reference,
    account,
    description(),
    office,
    amount('จำนวนเงิน', /^(?:จำนวนเงิน|ยอด)(?:ที่)?(?:ขอ)?(?:เบิก|จ่าย|เบิกจ่าย)$/, /^(?:จำนวนเงิน|ยอด|จ่าย)(?:ขอรับ|สุทธิ)$/),
    sideMarkColumn,
  ],
  contracts,
  vouchers: [
    number('เลขที่เอกสาร', /^(?:เลขที่)?(?:ใบสำคัญ|ฎีกา)/),
    day('วันที่', 'วันที่ผ่านรายการ', 'วันผ่านรายการ'),
    payee,
    reference,
    account,
    description(),
    office,
    debit,
    credit,
    {...amount('จำนวนเงิน'), needed: false},
    sideMarkColumn,
  ],
  fuel: [
    number('เลขที่เอกสาร', /^(?:เลขที่)?(?:ใบสั่งจ่าย|ใบสั่งซื้อ|ใบเบิก|บิล|ใบเสร็จ)(?!.*เล่มที่$)/, 'เล่มที่/เลขที่'),
    column('book', 'code', ['เล่มที่']),
    day('วันที่', /^วันที่(?:เติม|สั่งจ่าย)/),
    party('ทะเบียนรถ', /^(?:หมาย)?(?:เลข)?ทะเบียน(?:รถ(?:ยนต์)?)?$/, 'รถ', 'Vehicle'),
    description('ชนิดน้ำมัน', 'สถานีบริการ'),
    office,
    amount('จำนวนเงิน'),
  ],
  advances: [
    number('เลขที่สัญญายืม', /^(?:เลขที่สัญญา|สัญญา.*เลขที่|เลขที่ใบยืม)/),
    day('วันที่', /^วัน(?:ที่)?(?:ยืม|จ่าย|รับเงิน)/),
    column('dueOn', 'day', ['วันครบกำหนด', /^(?:วัน(?:ที่)?)?(?:ครบ)?กำหนด(?:ส่งใช้|ชำระ|คืน)?(?:เงินยืม)?$/, 'Due date']),
    party('ผู้ยืม', /^(?:ชื่อ)?(?:ผู้ยืม(?:เงิน)?|ลูกหนี้)$/, 'ชื่อ - สกุล', 'Borrower'),
    description('วัตถุประสงค์'),
    office,
    column('amount', 'money', ['ยอดคงค้าง', /^(?:ยอด|จำนวนเงิน)?(?:คงค้าง|คงเหลือ|ค้างชำระ)$/], {
      needed: true,
      fallback: ['จำนวนเงินยืม', 'จำนวนเงิน', ...amountHeadings],
    }),
    sideMarkColumn,
  ],
  trialBalance: [
    column('account', 'code', [...accountNames, 'เลขที่บัญชี', 'รหัส'], {needed: true, key: true}),
    column('description', 'text', ['ชื่อบัญชี', 'ชื่อบัญชีแยกประเภท', 'รายการ', 'Account name'], {key: true}),
    office,
    column('opening', 'money', ['ยอดยกมา', anchoredPattern(opening)]),
    column('openingDebit', 'money', ['ยอดยกมา เดบิต', anchoredPattern(opening, sideWords.debit)]),
    column('openingCredit', 'money', ['ยอดยกมา เครดิต', anchoredPattern(opening, sideWords.credit)]),
    debit,
    credit,
    column('amount', 'money', ['ยอดยกไป', anchoredPattern(closing)]),
    sideMarkColumn,
    column('closingDebit', 'money', ['ยอดยกไป เดบิต', anchoredPattern(closing, sideWords.debit)]),
    column('closingCredit', 'money', ['ยอดยกไป เครดิต', anchoredPattern(closing, sideWords.credit)]),
  ],
}

export const buildLedgerImportDefinition = (kind: LedgerKind): ImportTableDefinition<LedgerImportField> => ({
  name: `ledger:${kind}`,
  maxRows: maxLedgerRows,
  entries: true,
  columns: columns[kind],
  layouts: kind === 'contracts' ? procurementLayouts : [],
})
