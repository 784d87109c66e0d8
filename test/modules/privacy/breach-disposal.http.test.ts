import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {yearlyPrivacyReport} from '#modules/privacy/live.store.ts'
import {verifyTrail} from '#services/seals'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {provinceName, runJobsOrFail, setUpAppraisalOffice} from '../../support/modules/performance/appraisals.ts'
import {createRecordDisposalActions, privacyRootPath} from '../../support/modules/privacy/disposals.ts'
import {dataBreachesUrl, readBreachVersion} from '../../support/modules/privacy/privacy.ts'
import {findColumnsMatching, findRowsContaining, tablesOfMatchingRows} from '../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

const runOut = '2037-01-16'
const idOf = (address: string) => address.split('/').at(-1) ?? ''

const factsWith = (word: string, risk = 'high') => ({
  ...Object.fromEntries(
    ['title', 'riskReason', 'nature', 'contact', 'effects', 'measures'].map((name) => [name, word]),
  ),
  ...{knownOn: '4/1/2570', knownTime: '14.30', kinds: 'confidentiality', persons: '18', risk},
})

async function office(t: ExecutionContext) {
  const made = await setUpAppraisalOffice(t, {today: '2027-01-15'})
  const {deps, nobody, id, governor} = made
  const as = async (role: 'head-of-office' | 'privacy-officer') =>
    nobody.as((await createTestPerson(deps, {roles: [role], unitId: id(provinceName)})).cookie)
  const dpo = await as('privacy-officer')
  const chief = await as('head-of-office')
  const steps = createRecordDisposalActions(t, deps, {chief, governor})
  // Sets the date of trail timestamps, so that they do not depend on the real date.
  const writtenOn = (day: string) => Object.assign(deps.clock, {inTrail: () => `${day}T03:00:00.000Z`})
  return {
    ...made,
    ...steps,
    dpo,
    writtenOn,
    on: (today: string) => Object.assign(deps.clock, {today: () => today}),
    offered: () => steps.offered(dpo, 'data-breach'),
    record: (fields: Record<string, string>) => postAcceptedForm(t, dpo, `${dataBreachesUrl}/new`, fields),
    notify: async (path: string, word: string) =>
      postAcceptedForm(t, dpo, `${path}/notice`, {
        version: await readBreachVersion(dpo, path),
        notifiedOn: '9/1/2570',
        notifiedTime: '9.00',
        letter: word,
        lateReason: word,
      }),
    tell: async (path: string, word: string) =>
      postAcceptedForm(t, dpo, `${path}/telling`, {
        version: await readBreachVersion(dpo, path),
        toldOn: '15/1/2570',
        toldHow: word,
        remedy: word,
      }),
  }
}

test('destroying a data breach removes its notices, evidence and rule results, but keeps the yearly statistics and other breaches', async (t) => {
  const {deps, id, dpo, hr, clerk, on, record, notify, tell, listed, hold} = await office(t)
  async function whole(word: string) {
    const path = await record(factsWith(word))
    await runJobsOrFail(t, deps)
    await notify(path, word)
    await postAcceptedForm(t, dpo, `${path}/supplement`, {
      version: await readBreachVersion(dpo, path),
      lastSentOn: '10/1/2570',
      letter: word,
    })
    await tell(path, word)
    const file = {field: 'files', name: `${word}.png`, bytes: sampleFileBytes.png}
    t.is((await hr.upload(`${path}/attach`, {}, file)).status, 303)
    return path
  }
  const word = 'ควายเผือก'
  const path = await whole(word)
  const other = await whole('ช้างน้ำ')
  await runComplianceCheck(deps, {asOf: '2027-01-12'})
  // Evidence is timestamped with the real date, so the clock must move far beyond it.
  on('2100-01-01')
  const reference = other.slice(-8)
  t.true((await dpo.get(other)).text.includes(`>${reference}<`))
  await hold(dpo, 'record', {kind: 'data-breach', reference: reference.toLowerCase()})
  const list = await listed(dpo, 'data-breach')
  await list.approve()
  await runComplianceCheck(deps, {full: true})
  const context = {deps, db: deps.db, provinceId: id(provinceName), fiscalYear: 2570, on: runOut, t: translator('th')}
  const before = await findRowsContaining(deps)
  const figures = await yearlyPrivacyReport(context)
  for (const table of ['rule_result', 'rule_result_past', 'rule_result_of_day', 'issued_paper', 'event_payload'])
    t.true(tablesOfMatchingRows(before, [word]).includes(table), table)

  t.deepEqual(await list.destroy(), ['destroyed'])
  await runComplianceCheck(deps, {full: true})
  const after = await findRowsContaining(deps)
  t.deepEqual(tablesOfMatchingRows(after, [word]), [])
  t.deepEqual(tablesOfMatchingRows(after, [idOf(path)]), ['data_breach', 'disposal_line', 'event'])
  t.is(after.filter((line) => /^file(_chunk)? /.test(line)).length, 2)
  const changed = before.filter((line) => !after.includes(line))
  t.deepEqual(tablesOfMatchingRows(changed, [idOf(other), 'ช้างน้ำ']), [])
  t.deepEqual(await yearlyPrivacyReport(context), figures)
  t.deepEqual((await verifyTrail(deps)).problems, [])

  for (const who of [dpo, hr]) {
    const {text} = await who.get(path)
    t.regex(text, /ถูกทำลายตามบัญชีที่ได้รับอนุมัติ/)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  t.is((await clerk.get(path)).status, 404)
  for (const page of ['papers/notice', 'papers/telling', 'facts', 'extract'])
    t.is((await dpo.get(`${path}/${page}`)).status, 404, page)
  t.is((await dpo.postJson(`${path}/facts`, factsWith(word))).status, 404)
  t.regex((await dpo.get(dataBreachesUrl)).text, /\(ทำลายแล้ว\)/)
  for (const page of ['/', '/trail', privacyRootPath]) t.is((await dpo.get(page)).status, 200, page)
})

test('a breach’s retention period counts from its last change, and only once no notification is outstanding', async (t) => {
  const {dpo, on, writtenOn, record, notify, tell, offered, hold} = await office(t)
  writtenOn('2027-01-15')
  const address = await record(factsWith('นางบัว ใจดี'))
  const harmless = await record(factsWith('ก', 'none'))
  await notify(address, 'ข')
  on('2037-01-15')
  t.deepEqual(await offered(), [])
  on(runOut)
  t.deepEqual(await offered(), [idOf(harmless)])
  await tell(address, 'ข')
  writtenOn(runOut)
  await postAcceptedForm(t, dpo, `${harmless}/facts`, {...factsWith('ค', 'none'), version: '1'})
  t.deepEqual(await offered(), [idOf(address)])
  await hold(dpo, 'person', {person: 'บัว ใจดี'})
  t.deepEqual(await offered(), [])
})

onceOf(test)('no table references a data breach, so its disposal has no dependent rows to delete', async (t) => {
  t.deepEqual(await findColumnsMatching(await testDeps(t), /^data_breach_|[._]breach_id$/), [])
})
