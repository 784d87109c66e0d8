import test from 'ava'
import {setUpPendingDataBreach} from '../../support/modules/privacy/duties.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

test('a complete, timely data breach notice stays on time after a later supplement, and the 72-hour check asks for a missing completion date', async (t) => {
  const breach = await setUpPendingDataBreach(t, 'supplement')
  const {deps, owner, take} = breach
  const result = async () =>
    (await checkAndListRuleResults(breach, 'data-protection/breach-in-72-hours', {full: true}))[0]
  const forgetDate = () => deps.db.updateTable('dataBreach').set({completedOn: null}).execute()
  await take('supplement', {lastSentOn: '2027-01-15'})
  await forgetDate()
  t.like(await result(), {state: 'met'})
  setToday(deps, '2027-02-01')
  await take('supplement', {lastSentOn: '2027-02-01'})
  t.like(await result(), {state: 'met'})
  await forgetDate()
  const undated = await result()
  t.like(undated, {state: 'undecided'})
  const {mend} = (await owner.getJson(`/compliance/results/${undated?.id}`)).json()
  for (const completedOn of ['2027-01-13', '2027-02-02'])
    t.truthy((await owner.postJson(mend.href, {completedOn})).json().error.fields.completedOn)
  await createFormSubmitterForLink(t, owner, mend.href).send({completedOn: '2027-01-15'})
  t.like(await result(), {state: 'met'})
})
