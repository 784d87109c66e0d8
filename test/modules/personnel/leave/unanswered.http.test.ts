// A question that the leave form left empty is unknown. Only an answer can breach a rule.
import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {evaluateRuleOnDays, readStoredRuleResult} from '../../../support/modules/compliance/rule-outcome.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'

type Office = Awaited<ReturnType<typeof setUpOfficeForLeaveTests>>
type Typed = Record<string, string>

const signed = {decidedOn: '2027-01-15', decidedByName: 'นางคลัง จังหวัด', signedAs: 'head'}

/** Records finished leave without the answer, and then gives an answer that breaches the rule and one that does not. */
async function proveQuestion(
  t: ExecutionContext,
  office: Office,
  rule: string,
  leave: Typed,
  [no, yes]: [Typed, Typed],
) {
  const {deps, id, clerk} = office
  await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, {...leave, ...signed})
  const {outcome, mend} = await readStoredRuleResult(deps, clerk, rule)
  t.is(outcome, 'undecided')
  t.true((await clerk.get(mend.replace('/correction', ''))).text.includes(`class="law-fix"><a href="${mend}"`))
  t.regex((await clerk.get(mend)).text, /เหตุผลที่แก้ไข/)
  t.regex((await clerk.get(mend)).text, new RegExp(`name="${Object.keys(no)[0]}"`))
  await postAcceptedForm(t, clerk, mend, {...leave, ...no, why: 'ตรวจใบลาแล้ว', version: '1'})
  t.like(await readStoredRuleResult(deps, clerk, rule), {outcome: 'breached', mend})
  await postAcceptedForm(t, clerk, mend, {...leave, ...yes, why: 'ตรวจใบลาอีกครั้ง', version: '2'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-01-15'), [], 'lawful leave that is over has no result')
  return mend
}

test('54 days of sick leave lack a certificate only if the form says so', async (t) => {
  const office = await setUpOfficeForLeaveTests(t)
  const leave = {kind: 'sick', from: '2026-02-02', to: '2026-03-27'}
  const answers: [Typed, Typed] = [{hasCertificate: 'no'}, {hasCertificate: 'yes'}]
  const form = await proveQuestion(t, office, 'prime-minister/sick-leave-certificate', leave, answers)
  t.regex((await office.clerk.get(form)).text, /name="hasCertificate" type="radio" value="yes" checked/)
})

test('a reinstated official’s early vacation is a breach only if the stated reason for leaving gives no exemption', async (t) => {
  const office = await setUpOfficeForLeaveTests(t)
  const {deps, id, self} = office
  const recorded = {officialId: id, pending: 0, recordedAt: deps.clock.now(), supersededAt: null}
  await deps.db
    .insertInto('officialStatus')
    .values([
      {...recorded, id: newId(), validFrom: '2024-11-01', status: 'พ้นจากราชการ'},
      {...recorded, id: newId(), validFrom: '2026-11-02', status: 'ปฏิบัติราชการ'},
    ])
    .execute()
  const rule = 'prime-minister/vacation-after-six-months'
  const answers: [Typed, Typed] = [{returnedFrom: 'other'}, {returnedFrom: 'military'}]
  await proveQuestion(t, office, rule, {kind: 'vacation', from: '2026-12-01'}, answers)
  await postAcceptedForm(t, self, '/personnel/leave/new', {kind: 'vacation', from: '2027-02-01'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-01-15'), ['met'], 'the earlier form has the answer')
})

const longLeave = 'prime-minister/long-leave'

test('separate periods with a spouse exceed four years only if they belong to one posting abroad', async (t) => {
  const office = await setUpOfficeForLeaveTests(t, {enteredOn: '2012-10-01'})
  await insertTestLeave(office.deps, office.id, ['spouse', '2020-01-01', '2022-12-31'])
  const {deps, id, clerk} = office
  const leave = {kind: 'spouse', from: '2024-01-01', to: '2025-12-31'}
  const form = `/personnel/leave/${await insertTestLeave(deps, id, ['spouse', leave.from, leave.to])}/correction`
  t.like(await readStoredRuleResult(deps, clerk, longLeave), {outcome: 'undecided', mend: form})
  t.regex((await clerk.get(form)).text, /name="spousePostedOn"/)
  let version = 0
  async function outcomesWith(typed: Typed) {
    version += 1
    await postAcceptedForm(t, clerk, form, {...leave, ...typed, why: 'ตรวจใบลาแล้ว', version: String(version)})
    return evaluateRuleOnDays(deps, longLeave, '2027-01-15')
  }
  t.deepEqual(await outcomesWith({spousePostedOn: '2019-12-01', to: '2025-01-01'}), ['breached'])
  t.deepEqual(await outcomesWith({spousePostedOn: '2019-12-01', to: '2024-12-31'}), [])
  t.deepEqual(await outcomesWith({spousePostedOn: '2023-12-01'}), [])
  t.deepEqual(await outcomesWith({to: '2024-12-31'}), [], 'four years in all need no answer')
})

test('adjoining periods with a spouse are added up without a question', async (t) => {
  const {deps, id} = await setUpOfficeForLeaveTests(t, {enteredOn: '2012-10-01'})
  await insertTestLeave(deps, id, ['spouse', '2020-01-01', '2021-12-31'])
  await insertTestLeave(deps, id, ['spouse', '2022-01-01', '2023-12-31'])
  t.deepEqual(await evaluateRuleOnDays(deps, longLeave, '2027-01-15'), [])
  await insertTestLeave(deps, id, ['spouse', '2024-01-01', '2024-01-01'])
  t.deepEqual(await evaluateRuleOnDays(deps, longLeave, '2027-01-15'), ['breached'])
})
