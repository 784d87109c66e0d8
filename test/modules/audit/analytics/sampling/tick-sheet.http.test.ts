import test from 'ava'
import {buildReportSamplingSection} from '#modules/audit/fieldwork/report/report-document.ts'
import {setUpEngagementWithLedger} from '../../../../support/modules/audit/analysis.ts'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {
  samplePayments,
  sampleTestSheetInput,
  setUpWorkingPaperWithSampleTests,
} from '../../../../support/modules/audit/tick-sheets.ts'
import {
  createExternalPeer,
  forceEngagementState,
  setUpWorkingPaperOffice,
  workingPaperInput,
} from '../../../../support/modules/audit/working-papers.ts'

const ok = {rest: 'yes'}
const failed = {...ok, check2: 'fail', note: 'ไม่มี  ใบเสร็จ $&'}

test('without a size, the sample size is calculated from the confidence level, tolerable rate and population', async (t) => {
  const {auditor, paper, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const fields = {population: 'numbers', count: '500', method: 'random', version: '1'}
  const draw = (more = {}) => auditor.client.post(`${path}/sample`, {...fields, ...more})
  t.regex((await draw()).text, /href="#f-size"/)
  t.regex((await draw({count: '900000', confidence: '99', tolerable: '0.1'})).text, /href="#f-tolerable"/)
  await draw({confidence: '90', tolerable: '8'})
  t.regex((await read(auditor, path)).sample.line, /27 จาก 500/)
  t.is((await read(auditor, `${path}/ticks/own/setup`)).form.fields.tolerable.value, '8')
})

test('a new sample draws from either positive or negative amounts, and an older sample that mixed both can be reproduced from its seed', async (t) => {
  const {auditor, address, read} = await setUpEngagementWithLedger(t, 'payments', samplePayments)
  const draw = async (fields: Record<string, string>) => {
    const sent = await auditor.client.post(`${address}/samples`, {
      kind: 'monetary',
      confidence: '95',
      tolerable: '10',
      ...fields,
    })
    return read(auditor, sent.location ?? '')
  }
  t.like(await draw({}), {
    parameters: {size: 30, side: 'positive'},
    coverage: {untested: [{reason: 'negative', rows: 1}]},
  })
  t.like(await draw({side: 'negative'}), {parameters: {size: 1}, coverage: {tested: 1}})
  const earlier = await draw({side: 'all', seed: '7'})
  t.false('side' in earlier.parameters)
  t.deepEqual((await draw({seed: '7'})).parameters, earlier.parameters)
  t.is((await read(auditor, earlier.again.href)).form.fields.side.value, 'all')
  t.regex((await auditor.client.get(earlier.again.href)).text, /<option value="all"/)
  t.notRegex((await auditor.client.get(`${address}/samples/new`)).text, /<option value="all"/)
  t.is((await draw({kind: 'random', side: ''})).parameters.side, 'positive')
  t.false('side' in (await draw({kind: 'random', seed: '8', side: 'all'})).parameters)
  t.false('side' in (await draw({kind: 'random', seed: '8', side: ''})).parameters)
})

for (const source of ['paper', 'ledger'] as const)
  test(`a sample drawn in a ${source} is evaluated once all items are tested, and its conclusion goes into the working paper and a finding`, async (t) => {
    const {auditor, paper, path, send, sheet, tick, read, sign} = await setUpWorkingPaperWithSampleTests(t, source)
    await tick(failed, ok, ok, ok, {check1: 'pass'})
    t.is((await sheet()).evaluation, null)
    t.is((await send(`${path}/conclusion`)).status, 409)
    await tick({}, {}, {}, {}, ok)
    t.like((await sheet()).evaluation, {projected: source === 'paper' ? 40 : 900_000_00, verdict: 'material'})
    t.is((await send(`${path}/finding`)).status, 409)
    t.is((await send(`${path}/conclusion`)).status, 303)
    t.regex((await read(auditor, paper)).texts[4].text, /^เป็นไปตามระเบียบ\n.*มีสาระสำคัญ/s)
    await sign(auditor, paper)
    t.is((await send(`${path}/conclusion`)).status, 409)
    const findingPath = (await send(`${path}/finding`)).location ?? ''
    const finding = await auditor.client.get(findingPath)
    for (const part of [/ไม่ผ่าน “มีใบเสร็จรับเงิน”/, /มีสาระสำคัญ/, /A-1/]) t.regex(finding.text, part)
    t.is((await send(`${path}/finding`)).status, 409)
    t.is((await read(auditor, paper)).signatures[0].state.tone, 'good')
    t.regex((await auditor.client.get(`${paper}/print`)).text, /ตรวจแล้ว 5 จาก 5/)
    t.is((await auditor.client.get(`${paper}/print?as=word`)).status, 200)
    await tick({check2: 'pass'})
    t.is((await sheet()).warnings.length, 1)
    await send(`${path}/conclusion`)
    const {conditionFound, effect} = (await read(auditor, `${findingPath}/edit`)).form.fields
    t.regex(conditionFound.value, /ไม่มีรายการที่พบข้อผิดพลาดเหลืออยู่/)
    t.notRegex(effect.value, /มีสาระสำคัญ/)
  })

test('an edited finding keeps its text when its test sheet changes, and its form shows the difference', async (t) => {
  const {auditor, path, send, tick, read} = await setUpWorkingPaperWithSampleTests(t, 'paper')
  await tick(failed, ok, ok, ok, ok)
  await send(`${path}/conclusion`)
  const finding = (await send(`${path}/finding`)).location ?? ''
  await resubmitForm(t, auditor, `${finding}/edit`, {conditionFound: 'ขาดใบเสร็จหนึ่งฉบับ'})
  t.falsy((await read(auditor, finding)).changedSource)
  await tick({}, failed)
  t.is((await read(auditor, finding)).changedSource, `${finding}/edit`)
  t.is((await read(auditor, `${finding}/edit`)).form.fields.conditionFound.value, 'ขาดใบเสร็จหนึ่งฉบับ')
})

test('changing a sample item’s result invalidates the sign-off, and blocks signing until the conclusion is updated', async (t) => {
  const {auditor, paper, path, send, tick, read, sign} = await setUpWorkingPaperWithSampleTests(t, 'paper')
  await tick(failed, ok, ok, ok, ok)
  await send(`${path}/conclusion`)
  await sign(auditor, paper)
  await tick(failed)
  t.is((await read(auditor, paper)).signatures[0].content, null, 'the same again changes nothing')
  await tick({check2: 'pass'})
  t.regex((await read(auditor, paper)).signatures[0].content.results[0].title, /ตารางตรวจตัวอย่าง/)
  t.is((await sign(auditor, paper)).status, 409)
  await send(`${path}/conclusion`)
  t.notRegex(JSON.stringify((await read(auditor, paper)).texts), /มีสาระสำคัญ|ไม่มี ใบเสร็จ/)
  t.is((await sign(auditor, paper)).status, 303)
  t.is((await send(`${path}/finding`)).status, 409, 'nothing is wrong')
})

test('a sample of paper vouchers is evaluated in money from manually entered amounts', async (t) => {
  const {path, send, sheet, tick} = await setUpWorkingPaperWithSampleTests(t, 'paper', {
    measure: 'monetary',
    bookValue: '200,000',
  })
  const wrong = await tick({book: 'พัน', check1: 'x'}, {audited: '-5'})
  t.is(wrong.text.match(/class="field-error"/g)?.length, 3)
  t.regex(wrong.text, /value="พัน"/)
  await tick(ok, ok, ok, ok, ok)
  t.is((await sheet()).evaluation, null)
  await tick({book: '1,000', audited: '0'}, ...Array(4).fill({...ok, book: '1,000'}))
  t.like((await sheet()).evaluation, {found: 1000_00, projected: 40_000_00})
  t.regex((await send(`${path}/setup`, {...sampleTestSheetInput, measure: 'monetary'})).text, /href="#f-bookValue"/)
})

test('reordering or rewording a test sheet’s checks preserves each check’s recorded results, and a newly added check has no results', async (t) => {
  const {path, send, sheet, tick} = await setUpWorkingPaperWithSampleTests(t, 'paper', {checks: 'ก\nข'})
  await tick(failed)
  const marksAfter = async (checks: string, changedChecks = '') => {
    const {status} = await send(`${path}/setup`, {
      ...sampleTestSheetInput,
      checks: [...checks].join('\n'),
      changedChecks,
    })
    return status === 303 ? (await sheet()).items[0].marks.map(({mark}: {mark: string}) => mark) : status
  }
  t.deepEqual(await marksAfter('ขคก'), ['fail', null, 'pass'])
  t.is(await marksAfter('งคก'), 422)
  t.is(await marksAfter('คงก', 'reworded'), 422)
  t.is(await marksAfter('ขคก0123456789'), 422)
  t.deepEqual(await marksAfter('งคก', 'reworded'), ['fail', null, 'pass'])
  t.deepEqual(await marksAfter('จก', 'replaced'), [null, 'pass'])
})

test('a tested sample can be enlarged, but can be redrawn only after its test sheet is discarded with a reason', async (t) => {
  const {auditor, paper, path, send, draw, sheet, tick, read} = await setUpWorkingPaperWithSampleTests(t, 'paper')
  await tick(failed, ok, ok, ok, ok)
  await send(`${path}/conclusion`)
  t.is((await draw({seed: '2'})).status, 409)
  t.is((await send(`${paper}/removal`)).status, 409)
  await draw({size: '9'})
  t.regex((await sheet()).lead, /ตรวจแล้ว 5 จาก 9/)
  t.is((await sheet()).warnings.length, 1)
  t.is((await send(`${path}/removal`)).status, 422)
  await send(`${path}/removal`, {reason: 'ประชากรผิดปี'})
  const {texts, history} = await read(auditor, paper)
  t.is(texts[4].text, workingPaperInput.conclusion)
  t.regex(JSON.stringify(history[0]), /ประชากรผิดปี/)
  t.is((await draw({seed: '2'})).status, 303)
})

test('a larger sample of the same ledger inherits the results recorded for the first sample', async (t) => {
  const {auditor, paper, path, send, draw, tick, read} = await setUpWorkingPaperWithSampleTests(t, 'ledger')
  await tick(failed)
  t.is((await send(`${paper}/results/${path.slice(-26)}/removal`)).status, 409)
  await draw({size: '9'})
  const {location} = await send((await read(auditor, paper)).tickSheets[1].href, sampleTestSheetInput)
  t.regex((await read(auditor, location ?? '')).lead, /ตรวจแล้ว 1 จาก 9/)
})

test('no conclusion can be recorded for a sample of a withdrawn ledger', async (t) => {
  const {address, path, send, tick} = await setUpWorkingPaperWithSampleTests(t, 'ledger')
  await tick(failed, ok, ok, ok, ok)
  t.is((await send(`${address}/withdrawal`, {reason: 'ส่งผิดไฟล์'})).status, 303)
  t.is((await send(`${path}/conclusion`)).status, 409)
})

test('once its ledger is withdrawn, a concluded sample cannot produce a finding and is left out of the report', async (t) => {
  const {deps, engagementId, address, path, send, tick} = await setUpWorkingPaperWithSampleTests(t, 'ledger')
  await tick(failed, ok, ok, ok, ok)
  t.is((await send(`${path}/conclusion`)).status, 303)
  t.notDeepEqual(await buildReportSamplingSection(deps.db, engagementId), [])
  await send(`${address}/withdrawal`, {reason: 'ส่งผิดไฟล์'})
  const refused = await send(`${path}/finding`)
  t.is(refused.status, 409)
  t.regex(refused.text, /ชุดข้อมูลนี้ถูกถอนแล้ว/)
  t.deepEqual(await buildReportSamplingSection(deps.db, engagementId), [])
})

for (const [source, population] of [
  ['paper', /"200"/],
  ['ledger', /"199"/],
] as const)
  test(`the report shows the population of a sample from a ${source}, and its conclusion as long as that is up to date`, async (t) => {
    const {deps, engagementId, path, send, tick} = await setUpWorkingPaperWithSampleTests(t, source)
    const reported = async () => JSON.stringify(await buildReportSamplingSection(deps.db, engagementId))
    await tick(failed, ok, ok, ok, ok)
    t.regex(await reported(), population)
    t.notRegex(await reported(), /ข้อสรุป/)
    await send(`${path}/conclusion`)
    t.regex(await reported(), /ข้อสรุปจากตัวอย่าง.*A-1.*มีสาระสำคัญ/)
    await tick({check2: 'pass'})
    t.notRegex(await reported(), /ข้อสรุป/)
  })

test('the test sheet is read-only for a peer reviewer, and rejects results from a stale page or after the report', async (t) => {
  const {deps, auditor, engagementId, path, send, tick, read} = await setUpWorkingPaperWithSampleTests(t, 'ledger')
  const reviewer = await createExternalPeer(deps, engagementId, auditor.client)
  t.like(await read(reviewer, path), {tick: null, upload: null})
  for (const form of ['setup', 'items', 'import', 'conclusion', 'finding', 'removal'])
    t.is((await reviewer.client.post(`${path}/${form}`, {...sampleTestSheetInput, reason: 'ก'})).status, 403, form)
  t.is((await send(`${path}/items`, {'rest-1': 'yes', version: '1'})).status, 409)
  await forceEngagementState(deps, engagementId, 'final-report')
  t.is((await tick(ok)).status, 409)
})
