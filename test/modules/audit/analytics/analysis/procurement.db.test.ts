import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import type {LedgerTestKind} from '#modules/audit/analytics/analysis/analysis.ts'
import {runLedgerAnalyses} from '#modules/audit/analytics/analysis/outcome.ts'
import {insertTestLedger, type TestLedgerRow} from '../../../../support/modules/audit/ledgers.ts'
import {setUpWorkingPaperOffice} from '../../../../support/modules/audit/working-papers.ts'

const parameters = {limit: 500, least: 50, days: 7, share: 30, percent: 1, longest: 100, asOf: '2026-09-30'}

async function tester(t: ExecutionContext) {
  const {deps, engagementId, unit} = await setUpWorkingPaperOffice(t)
  return async (kind: LedgerTestKind, rows: TestLedgerRow[], isEarlier = false) => {
    const ledger = await insertTestLedger(deps, {id: engagementId, unitId: unit}, 'contracts', rows)
    const {hits, coverage, summary} = (await runLedgerAnalyses(deps.db, ledger, [{kind, parameters, isEarlier}]))[0]!
    const lines = hits
      .map((hit) => hit.lines.toSorted((a, b) => a - b).join('+'))
      .sort()
      .join(' ')
    return {lines, note: hits[0]?.note, untested: coverage.untested, remarks: summary.said}
  }
}

test('a project is compared with its reference price or budget using the total of all its contracts', async (t) => {
  const run = await tester(t)
  for (const [kind, field] of [
    ['aboveReference', 'referencePrice'],
    ['aboveBudget', 'budget'],
  ] as const) {
    const row = (amount: number, more: TestLedgerRow = {}) => ({[field]: 100, amount, ...more})
    const rows = [
      [row(100), row(101), row(60, {reference: '681'}), row(70, {reference: '681'}), row(10, {projectPrice: 101})],
      [row(100, {reference: '682'}), row(100, {reference: '682'}), row(900, {status: 'ยกเลิกสัญญา'})],
      [
        row(60, {reference: 'ตาม ว 322'}),
        row(70, {reference: 'ตาม ว 322'}),
        row(5, {[field]: 0}),
        row(5, {[field]: null}),
      ],
    ].flat()
    t.like(await run(kind, rows), {
      lines: '2 3+4 5',
      note: {price: 130, over: 30},
      untested: [{reason: field, rows: 2}],
    })
  }
})

test('the procurement limit applies only to direct purchases, and a row with an unknown method is not tested', async (t) => {
  const method = 'วิธีเฉพาะเจาะจง'
  const rows = [
    {method, amount: 500},
    {method, amount: 501},
    ...[300, 201].map((amount) => ({method, amount, reference: '681'})),
    ...['e-bidding', 'คัดเลือก', 'ประกาศเชิญชวนทั่วไป คัดเลือก เฉพาะเจาะจง', null].map((other) => ({
      method: other,
      amount: 900,
    })),
  ]
  t.like(await (await tester(t))('methodLimit', rows), {lines: '2 3+4', untested: [{reason: 'method', rows: 2}]})
})

test('an agency’s purchases of the same goods are flagged as split even when the sellers differ', async (t) => {
  const run = await tester(t)
  const one = {
    office: 'ก',
    party: 'ร้านหนึ่ง',
    day: '2026-03-02',
    amount: 300,
    reference: '681',
    description: 'ซื้อวัสดุสำนักงาน',
  }
  const description = 'จัดซื้อ วัสดุสำนักงาน (กองคลัง) จำนวน ๕ รายการ ครั้งที่ 2 โดยวิธีเฉพาะเจาะจง'
  const other = {...one, party: 'ร้านสอง', day: '2026-03-09', amount: 201, reference: '682', description}
  t.like(await run('splitSubject', [one, other, {...other, day: null}]), {
    lines: '1+2',
    untested: [{reason: 'day', rows: 1}],
  })
  for (const change of [
    {office: 'ข'},
    {day: '2026-03-10'},
    {amount: 200},
    {description: 'ซื้อวัสดุก่อสร้าง'},
    {reference: '681'},
    {method: 'e-market'},
    {status: 'ยกเลิกการดำเนินการ'},
  ])
    t.is((await run('splitSubject', [one, {...other, ...change}])).lines, '', JSON.stringify(change))
  t.like(
    await run(
      'splitSubject',
      [one, other].map(({day: _, ...row}) => row),
    ),
    {lines: '1+2', remarks: [{key: 'analysis.remark.onePeriod'}]},
  )
})

test('a seller’s share is calculated within each agency’s purchases', async (t) => {
  const run = await tester(t)
  const sales = (last: number) =>
    [100, 200, 400, 150, last].map((amount, at) => ({office: 'ก', party: `ร้าน ${at || 1}`, amount}))
  const other = {office: 'ข', party: 'ร้าน 1', amount: 9000}
  t.like(await run('sellerShare', [...sales(150), other, other]), {
    lines: '1+2',
    note: {share: '30.0', total: 1000},
    untested: [{reason: 'fewOfOffice', rows: 2}],
  })
  t.is((await run('sellerShare', sales(151))).lines, '')
})

test('a ledger with two agencies flags the same rows as testing each agency separately', async (t) => {
  const run = await tester(t)
  const row = fc.record({
    office: fc.constantFrom('ก', 'ข'),
    number: fc.constantFrom('1/2569', '2/2569', '3/2569'),
    day: fc.constantFrom('2026-03-02', '2026-03-04'),
    party: fc.constantFrom('ร้านหนึ่ง', 'ร้านสอง'),
    description: fc.constantFrom('โต๊ะ', 'ตู้'),
    amount: fc.constantFrom(300, 301),
  })
  const holds = fc.property(fc.array(row, {minLength: 14, maxLength: 20}), async (rows) => {
    for (const kind of [
      'doubles',
      'nearDoubles',
      'nearAmounts',
      'repeatedNumbers',
      'splitting',
      'splitSubject',
      'sellerShare',
    ] as const) {
      const alone = async (own: string) =>
        (
          await run(
            kind,
            rows.map(({office, ...rest}) => (office === own ? rest : {})),
          )
        ).lines
      const both = `${await alone('ก')} ${await alone('ข')}`
      t.is((await run(kind, rows)).lines, both.trim().split(' ').sort().join(' '), kind)
    }
  })
  await fc.assert(holds, {seed: 2569, numRuns: 4})
})

test('rerunning a result from an earlier release flags the rows that the earlier release flagged', async (t) => {
  const rows = ['ก', 'ข'].map((office) => ({office, party: 'ร้าน', day: '2026-03-02', amount: 300}))
  t.is((await (await tester(t))('splitting', rows, true)).lines, '1+2')
})

test('gap detection checks each office’s document numbers on their own if the offices reuse the same numbers, and together if they share one sequence', async (t) => {
  const run = await tester(t)
  const rows = (text: string) => text.split(' ').map((each) => ({office: each[0]!, number: `${each[1]}/2569`}))
  t.is((await run('gaps', rows('ก1 ก2 ก4 ข1 ข2 ข3 ข4'))).lines, '2+3')
  t.is((await run('gaps', rows('ก1 ข2 ก3 ข4 ก6 ข7'))).lines, '4+5')
})

test('several contracts of one project are not flagged as an invoice paid twice', async (t) => {
  const run = await tester(t)
  const rows = (...numbers: string[]) => numbers.map((number) => ({number, party: 'ร้าน', reference: '681', amount: 5}))
  t.is((await run('sameReference', rows('1/2569', '2/2569'))).lines, '')
  t.is((await run('sameReference', rows('1/2569', '1/2569'))).lines, '1+2')
})

test('a completed or cancelled contract is excluded from the ageing test', async (t) => {
  const open = ['ระหว่างดำเนินการ', 'ยังไม่สิ้นสุดสัญญา', 'อยู่ระหว่างระยะสัญญา', null]
  const over = ['สิ้นสุดสัญญา', 'สิ้นสุดระยะสัญญา', 'ส่งงานครบถ้วน', 'ส่งงานล่าช้ากว่ากำหนด', 'ยกเลิกสัญญา']
  const rows = [...open, ...over].map((status) => ({status, dueOn: '2026-01-01', amount: 5}))
  t.like(await (await tester(t))('ageing', rows), {
    lines: '1 2 3 4',
    remarks: [{values: {rows: 5}}, {values: {rows: 1}}],
  })
})
