import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {riskFactorKeys} from '#modules/audit/planning/plan/planning-basis.ts'
import type {FindingTable} from '#modules/audit/tables.ts'
import {verifyTrail} from '#services/seals'
import {countQueries} from '../../../../support/databases/queries.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../../support/modules/audit/audit-plans.ts'
import {auditableInput, insertManyAuditables, riskScoreInput} from '../../../../support/modules/audit/auditables.ts'

const grid = '/audit/risk/grid'
const page = `${grid}?year=2571`

type Line = {kind: string; label: string; cells: {text: string; differs: boolean}[]}
type Row = {id: string; name: string; notes: string; track: string; lines: Line[]; own: {was: {value: string}}}

const row = (id: string, digits: string, more: {was?: string; reason?: string} = {}): Record<string, string> => ({
  year: '2571',
  ...Object.fromEntries(riskFactorKeys.map((key, at) => [`${id}.${key}`, digits[at] ?? ''])),
  [`${id}.was`]: more.was ?? '',
  [`${id}.reason`]: more.reason ?? '',
})

const rowOf = async (who: TestPersonWithClient, id: string, year = 2571): Promise<Row> =>
  (await readPageJson(who, `${grid}?year=${year}&thing=${id}`)).items[0]
const textOf = ({lines}: Row, kind: string) =>
  lines
    .find((line) => line.kind === kind)
    ?.cells.map(({text, differs}) => (differs ? `≠${text}` : text))
    .join(' ')

async function universe(t: ExecutionContext, count = 3) {
  const office = await setUpAuditOffice(t)
  const ids = await insertManyAuditables(office.deps, office.unit, count, (at) => ({name: `เรื่องที่ ${1000 + at}`}))
  const [a = '', b = '', c = ''] = ids
  const stored = () => office.deps.db.selectFrom('auditable').select(['risk', 'assessors']).orderBy('name').execute()
  return {...office, ids, a, b, c, stored}
}

test('the scoring grid saves many auditable areas at once, and shows each auditor a colleague’s scores with the differences marked', async (t) => {
  const {chief, auditor, governor, a, b, c, stored} = await universe(t)
  await postAndAssertAccepted(t, auditor, page, {
    ...row(a, '๓2321', {reason: '<b>วงเงินสูง</b>'}),
    ...row(b, '11111'),
    ...row(c, ''),
  })
  await postAndAssertAccepted(t, chief, page, {...row(a, '32121'), ...row(b, '11111')})
  t.deepEqual(await stored(), [
    {risk: 200, assessors: 2},
    {risk: 100, assessors: 2},
    {risk: null, assessors: 0},
  ])
  t.is(textOf(await rowOf(chief, a), 'colleague'), '3 2 ≠3 2 1')
  t.like((await readPageJson(chief, `${page}&show=differs`)).items, [{id: a, notes: 'เห็นต่างกัน 1 ด้าน'}])
  t.like((await readPageJson(chief, `${page}&show=mine`)).items, [{id: c}])
  t.like((await readPageJson(chief, `${page}&q=${encodeURIComponent('๑๐๐๑')}`)).items, [{id: b}])
  t.regex((await auditor.client.get(page)).text, /&lt;b&gt;วงเงินสูง/)
  t.like(await rowOf(governor, a), {own: null, lines: [{kind: 'colleague'}, {kind: 'colleague'}]})
  t.is((await governor.client.post(page, row(c, '11111'))).status, 403)
})

test('a scoring grid with invalid cells saves nothing, marks each error at its cell, and preserves the input', async (t) => {
  const {chief, a, b, c, stored} = await universe(t)
  const refused = await chief.client.post(page, {
    ...row(a, '12x41'),
    ...row(b, '333'),
    ...row(c, '22222', {reason: 'ครบ'}),
  })
  t.is(refused.status, 422)
  t.deepEqual(
    [...refused.text.matchAll(/href="#f-([^"]+)"/g)].map(([, id]) => id),
    [`${a}-finance`, `${a}-compliance`, `${b}-compliance`, `${b}-knowledge`],
  )
  t.regex(refused.text, /value="x"[^>]*aria-invalid/)
  t.regex(refused.text, /ครบ<\/textarea>/)
  t.true((await stored()).every(({risk}) => risk === null))
  for (const odd of [
    {...row(a, '11111'), year: '2572'},
    {...row(a, '11111'), year: 'x'},
    {year: '2571', [`${a}.finance`]: ['1', '2']},
  ])
    t.is((await chief.client.post(page, odd)).status, 422)
})

test('when two auditors save the scoring grid at once, both sets of scores are stored', async (t) => {
  const {chief, auditor, ids, stored} = await universe(t, 6)
  const all = (digits: string, of: string[]) => Object.assign({}, ...of.map((id) => row(id, digits)))
  await Promise.all([
    postAndAssertAccepted(t, chief, page, all('33333', ids)),
    ...ids.toReversed().map((id) => postAndAssertAccepted(t, auditor, page, row(id, '11111'))),
  ])
  t.deepEqual(await stored(), Array(6).fill({risk: 200, assessors: 2}))
})

test('saving the scoring grid from an outdated tab keeps newer scores in unedited rows, and reports a conflict for rows edited in both tabs', async (t) => {
  const {chief, a, b, stored} = await universe(t)
  await postAndAssertAccepted(
    t,
    chief,
    `/audit/universe/${a}/risk`,
    riskScoreInput('1', {reason: 'บรรทัดแรก\r\nบรรทัดสอง', evidence: 'รายงาน'}),
  )
  const old = {was: (await rowOf(chief, a)).own.was.value, reason: 'บรรทัดแรก\r\nบรรทัดสอง'}
  await postAndAssertAccepted(t, chief, page, row(a, '22222', old))
  await postAndAssertAccepted(t, chief, page, {...row(a, '11111', old), ...row(b, '33333')})
  t.like(await stored(), [{risk: 200}, {risk: 300}])
  t.like((await readPageJson(chief, `/audit/universe/${a}`)).opinions, [{evidence: 'รายงาน'}])
  const second = await chief.client.post(page, row(a, '33333', old))
  t.regex(extractFormErrors(second.text), /2 2 2 2 2/)
  const [, was = ''] = /\.was" value="([^"]+)"/.exec(second.text) ?? []
  await postAndAssertAccepted(t, chief, page, row(a, '33333', {...old, was}))
  t.like(await stored(), [{risk: 300}])
})

test('a finalised assessment’s grid is read-only, and a late submission is rejected with its input preserved', async (t) => {
  const {auditor, road} = await setUpAuditPlanning(t)
  t.notRegex((await auditor.client.get(page)).text, /class="scoring-score"/)
  const late = await auditor.client.post(page, row(idFromPath(road), '12121', {reason: 'มาช้า'}))
  t.is(late.status, 409)
  t.regex(late.text, /มาช้า<\/textarea>/)
})

test('300 auditable areas appear once each across three grid pages, with as many queries as for three areas', async (t) => {
  const {deps, unit, chief} = await universe(t)
  const queries = countQueries(deps)
  const cost = async () => {
    await chief.client.get(page)
    queries.reset()
    await chief.client.get(page)
    return queries.count()
  }
  const few = await cost()
  await insertManyAuditables(deps, unit, 297, (at) => ({name: `อีกเรื่อง ${at}`}))
  t.is(await cost(), few)
  const seen: string[] = []
  for (let next: string | null = `${page}&show=mine`; next !== null;) {
    const {items, action, last} = await readPageJson(chief, next)
    seen.push(...items.map(({id}: Row) => id))
    const filled = Object.assign({}, ...items.map(({id}: Row) => row(id, '12321')), last && {after: last})
    const onward = await postAndAssertAccepted(t, chief, action, filled)
    next = last && onward
  }
  t.is(new Set(seen).size, 300)
  t.truthy((await readPageJson(chief, page)).conclude)
})

test('the grid shows last year’s scores, and external findings raise the suggested scores', async (t) => {
  const {deps, chief, agency, road, id} = await setUpAuditPlanning(t)
  await postAndAssertAccepted(t, chief, '/audit/universe/copies/2572')
  const elsewhere = auditableInput(id('สำนักงานที่ดินจังหวัดมุกดาหาร'), {year: '2572', lastAuditedOn: '1/1/2570'})
  const land = idFromPath(await postAndAssertAccepted(t, chief, '/audit/universe', elsewhere))
  const [well = '', copy = ''] = (await readPageJson(chief, `/audit/universe?year=2572&agency=${agency}`)).items.map(
    (it: Row) => it.id,
  )
  const suggested = async (of: string) => textOf(await rowOf(chief, of, 2572), 'suggested')
  t.is(textOf(await rowOf(chief, copy, 2572), 'last'), '3 3 3 3 3')
  t.deepEqual([await suggested(copy), await suggested(land)], ['3 3 1 3 3', '– 2 1 1 –'])
  const found = await postAndAssertAccepted(t, chief, '/audit/findings/others', {
    ...{source: 'state-audit-office', sourceLetter: 'ตผ 1', issuedOn: '4/1/2570', dueOn: '4/3/2570', severity: 'สูง'},
    ...{title: 'ถนนบางกว่าแบบ', conditionFound: 'บางกว่าแบบ', recommendation: 'เรียกเงินคืน'},
    ...{agencyId: agency, auditableId: idFromPath(road), damage: '250,000', toReturn: '200,000'},
  })
  const amend = (changes: Partial<FindingTable>) =>
    transact(deps, chief.caller, async (tx) =>
      findings.change(tx, await findings.locked(tx, idFromPath(found), null), changes),
    )
  t.regex((await rowOf(chief, copy, 2572)).track, /ข้อตรวจพบของหน่วยงานตรวจสอบอื่นในเรื่องนี้ 1 ข้อ \(250,000 บาท\)$/)
  t.regex((await rowOf(chief, well, 2572)).track, /หน่วยรับตรวจนี้มีข้อตรวจพบของหน่วยงานตรวจสอบอื่นรวม 1 ข้อ \(250,000 บาท\)$/)
  t.deepEqual(await Promise.all([copy, well, land].map(suggested)), ['3 3 3 3 3', '3 3 2 3 3', '– 2 1 1 –'])
  t.like((await readPageJson(chief, `/audit/universe/${copy}`)).others, [{href: found, money: '250,000'}])
  t.regex((await chief.client.get(`/audit/universe/${copy}/risk`)).text, /250,000 บาท/)
  await amend({state: 'closed'})
  t.is(await suggested(copy), '3 3 1 3 3')
})

test('a risk assessment that is scored but not finalised passes audit trail verification', async (t) => {
  const {deps, auditor, a} = await universe(t)
  await postAndAssertAccepted(t, auditor, page, row(a, '32321'))
  const {problems} = await verifyTrail(deps, {modules: deps.modules})
  t.false(problems.some(({record}) => record === 'RiskAssessment'))
})
