import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {orNotFound} from '#lib'
import {findFormToFixEngagementBreach} from '#modules/audit/fieldwork/engagement/resolving-forms.ts'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {findResultResolutionLink} from '#modules/compliance/resolving-form.ts'
import {buildResultViewContext} from '#modules/compliance/result-view.ts'
import {pageText} from '../../support/modules/audit/audit-figures.ts'
import {idFromPath, postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {setUpAuditInFieldwork} from '../../support/modules/audit/findings.ts'
import {assertOpensForm, createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import type {RuleTestCases} from '../../sweeps/duties/row.ts'
import {rows as centre} from '../../sweeps/duties/rows/centre.ts'
import {rows as findings} from '../../sweeps/duties/rows/findings.ts'
import {rows as gifts} from '../../sweeps/duties/rows/gifts.ts'
import {rows as meetings} from '../../sweeps/duties/rows/meetings.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

/**
 * Sets up a duty with a deadline and advances the clock to the deadline. Then opens the form to which the duty's first
 * compliance result links.
 */
async function arrangeDuty(t: ExecutionContext, {deadlines}: RuleTestCases, name: string) {
  const {rule, arrange} = orNotFound(deadlines.find((row) => row.rule.endsWith(name)))
  const duty = await arrange(t)
  setToday(duty.deps, duty.dueOn)
  const check = async () => (await checkAndListRuleResults(duty, rule)).filter(({dueOn}) => dueOn !== null)
  const id = (await check()).find(({dueOn}) => dueOn === duty.dueOn)?.id
  const readResult = async () => (await duty.owner.getJson(`/compliance/results/${id}`)).json()
  const {mend, record} = await readResult()
  return {...duty, check, readResult, record, form: createFormSubmitterForLink(t, duty.owner, mend.href)}
}

test('reminding an agency twice in one reminder period does not fulfil the reminder that is due in the next period', async (t) => {
  const {deps, perform, form, check} = await arrangeDuty(t, centre, 'silent-agency-reminded')
  for (const day of ['2027-02-13', '2027-02-14']) await perform(day, form)
  setToday(deps, '2027-03-01')
  t.like(await check(), [{state: 'met'}, {state: 'due'}])
  await perform('2027-02-15', form)
  t.like(await check(), [{state: 'met'}, {state: 'met'}])
})

test('if the first of a duty’s several deadlines is missed, the compliance result’s due date matches the date in its explanation', async (t) => {
  const {deps, perform, form, check, readResult} = await arrangeDuty(t, gifts, 'gift-reported')
  setToday(deps, '2027-03-01')
  await perform('2027-03-01', form)
  await check()
  const {dueOn, sentence} = await readResult()
  t.is(dueOn, '2027-01-31')
  t.regex(sentence, /31 มกราคม/)
})

test('changing the completion date of confirmed minutes records a reason and rejects a date after the confirmation', async (t) => {
  const {deps, owner, perform, form, dueOn, record} = await arrangeDuty(t, meetings, 'minutes-confirmed-next-meeting')
  await perform(dueOn, form)
  setToday(deps, '2027-04-01')
  const path = `${record.href}/minutes/completion`
  const version = String((await owner.getJson(path)).json().form.version)
  t.regex((await owner.post(path, {completedOn: '2027-04-01', version})).text, /โปรดระบุวันเดียวกันหรือก่อนหน้านั้น/)
  await createFormSubmitterForLink(t, owner, path).send({completedOn: dueOn, reason: 'ตามสมุดส่งหนังสือ'})
  t.regex(await pageText(owner, `${record.href}/minutes`), /ตามสมุดส่งหนังสือ/)
})

test('a skipped progress report on a State Audit Office demand is shown on the demand’s page, and as a breach in past results and the forecast', async (t) => {
  const {deps, owner, perform, form, record, check} = await arrangeDuty(t, findings, 'demand-reported')
  await perform('2027-03-06', form)
  t.notRegex(await pageText(owner, record.href), /ไม่ได้รายงานครั้งที่/)
  setToday(deps, '2027-06-01')
  await form.send({sentOn: '2027-06-01', letter: 'มห 1/3', roundCountsFrom: '2027-05-05'})
  t.regex(await pageText(owner, record.href), /ไม่ได้รายงานครั้งที่ 2 \(กำหนด 5 พ.ค. 2570/)
  const {heading} = (await owner.getJson(`/compliance/results/${(await check())[1]?.id}`)).json()
  setToday(deps, '2027-07-20')
  await check()
  await ensureBreachForecastStored(deps)
  for (const path of ['/compliance/look-back?day=2027-06-01&view=known-then', '/compliance/forecast'])
    t.true((await pageText(owner, path)).includes(heading), path)
})

test('the English lateness message says "1 day late" for one day and "2 days late" for two', (t) => {
  t.deepEqual(
    [1, 2].map((days) => translator('en')('others.sentLate', {days})),
    ['1 day late', '2 days late'],
  )
})

test('the explanation of a breach of the electronic meeting rule lists only the required controls that were missing', async (t) => {
  const {rule, arrange} = orNotFound(meetings.breaches.find((row) => row.rule.endsWith('electronic-meeting-controls')))
  const office = await arrange(t)
  const [result] = await checkAndListRuleResults(office, rule)
  const {sentence} = (await office.owner.getJson(`/compliance/results/${result?.id}`)).json()
  t.regex(sentence, /ลงคะแนน.*เก็บข้อมูลจราจร/)
  t.notRegex(sentence, /แสดงตน|บันทึกเสียง|จัดซื้อจัดจ้าง/)
})

test('compliance results for an unreviewed working paper and for a referral to the governor link to the forms that fix them, even without an occurrence key', async (t) => {
  const {deps, chief, address} = await setUpAuditInFieldwork(t)
  await createFormSubmitterForLink(t, chief.client, `${address}/papers/new`).send({
    title: 'ตรวจใบสำคัญ',
    purpose: 'ตรวจความครบถ้วน',
  })
  for (const [ruleId, fact, expected] of [
    ['office/papers', 'workingPapersUnreviewed', /papers\/.+#page-actions$/],
    ['comptroller-general/obstruction-reported', '', /referrals\/new$/],
  ] as const) {
    const context = {deps, caller: chief.caller, ruleId, unitId: null, occurrence: '', isPast: false}
    const {href} = (await findFormToFixEngagementBreach(idFromPath(address), fact, context)) as {href: string}
    t.regex(href, expected)
    await assertOpensForm(t, chief.client, href)
  }
})

test('a breach of an office-defined rule links to the record’s page if the module has no form that fixes the breach', async (t) => {
  const {deps, chief, address} = await setUpAuditInFieldwork(t)
  await postAndAssertAccepted(t, chief, `${address}/referrals/new`, {
    kind: 'obstruction',
    arisesOn: '15/1/2570',
    particulars: 'ไม่ให้เอกสาร',
  })
  const row = orNotFound((await checkAndListRuleResults({deps}, 'comptroller-general/obstruction-reported'))[0])
  const reading = buildResultViewContext(deps, chief.caller.ability, 'th')
  const rule = {...orNotFound(reading.catalogue.rules.get(row.ruleId)), id: 'office/obstruction'}
  const catalogue = {...reading.catalogue, rules: new Map([[rule.id, rule]])}
  const result = {...row, ruleId: rule.id, unitName: null}
  t.is((await findResultResolutionLink(deps, chief.caller, {...reading, catalogue}, result)).mend?.href, address)
})
