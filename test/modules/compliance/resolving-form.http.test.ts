import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import type {Client} from '../../support/app.ts'
import {setUpEmployeeWageRound} from '../../support/modules/salary/ordered-round.ts'
import {assertOpensForm, createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {rows} from '../../sweeps/duties/rows/performance.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const readResult = async (reader: Client, id?: string) => (await reader.getJson(`/compliance/results/${id}`)).json()

test('the compliance result for a pay rise order links to the order’s next step, with different forms for the signer and for HR staff', async (t) => {
  const office = await setUpEmployeeWageRound(t)
  const {deps, hr, governor} = office
  setToday(deps, '2026-12-30')
  const [result] = await checkAndListRuleResults(office, 'civil-service/employee-rise-ordered')
  async function follow(reader: Client, expected: RegExp) {
    const {href} = (await readResult(reader, result?.id)).mend
    t.regex(href, expected)
    await assertOpensForm(t, reader, href)
    return createFormSubmitterForLink(t, reader, href)
  }
  await follow(hr, /#next$/)
  await office.draftOrder()
  await (await follow(hr, /proposal$/)).send({route: 'governor'})
  await follow(hr, /decisions.*paper$/)
  await (await follow(governor, /#sign$/)).send({outcome: 'approve'})
  await (await follow(hr, /issue$/)).send()
  await runComplianceCheck(deps)
  t.is((await readResult(hr, result?.id)).outcome, 'met')
})

test('a wrong appraisal rating links to the score’s withdrawal form, and the result for wrong weights says that no form can fix them', async (t) => {
  const office = await rows.deadlines.find(({rule}) => rule.endsWith('appraisal-round-held'))?.arrange(t)
  if (!office) return t.fail('the row is missing')
  const {deps, owner, perform} = office
  const round = await deps.db.selectFrom('appraisalRound').select('id').executeTakeFirstOrThrow()
  await perform('2027-04-20', createFormSubmitterForLink(t, owner, `/appraisal/rounds/${round.id}/paper-scores`))
  // Writes directly to the database, because the forms reject both the wrong rating and the wrong weights.
  await deps.db.updateTable('appraisal').set({grade: 'ดี', resultsWeight: 1000, behaviourWeight: 9000}).execute()
  const findBreach = async (name: string) =>
    (await checkAndListRuleResults(office, `civil-service/appraisal-${name}`, {full: true})).find(
      ({outcome}) => outcome === 'breached',
    )?.id
  const weights = await readResult(owner, await findBreach('weights'))
  t.is(weights.mend, null)
  t.regex(weights.ask, /ไม่สามารถดำเนินการในระบบเพื่อเปลี่ยนผลการตรวจ/)
  const {mend} = await readResult(owner, await findBreach('grade'))
  await createFormSubmitterForLink(t, owner, mend.href).send({reason: 'บันทึกระดับผิด'})
  t.is(await findBreach('grade'), undefined)
})
