import test, {type ExecutionContext} from 'ava'
import {setUpYearlyDutiesOffice} from '../../support/modules/duties/duties.ts'
import {postDisclosureLink} from '../../support/modules/duties/openness.ts'
import {setUpPmqaYear} from '../../support/modules/duties/pmqa.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const reason = 'บันทึกภายหลัง'

async function overdueItem(t: ExecutionContext) {
  const {deps, hr, list, year} = await setUpYearlyDutiesOffice(t)
  list('openness', 2570, [{code: 'A', title: 'โครงสร้าง', due: '04-30'}])
  const {address} = await (await year('openness')).item('A')
  setToday(deps, '2027-05-10')
  return {
    hr,
    address,
    result: async () => (await checkAndListRuleResults({deps}, 'anti-corruption/disclosure-items-published'))[0],
  }
}

test('the disclosure deadline is checked against a web link’s corrected publication date, and publishing a later version does not make it late', async (t) => {
  const {hr, address, result} = await overdueItem(t)
  await postDisclosureLink(hr, address)
  const late = await result()
  t.like(late, {state: 'late'})
  const {mend} = (await hr.getJson(`/compliance/results/${late?.id}`)).json()
  await createFormSubmitterForLink(t, hr, mend.href).send({publishedOn: '2027-04-30', reason})
  t.is(await postDisclosureLink(hr, address, 'https://www.example.org/new'), 200)
  t.like(await result(), {state: 'met'})
})

test('an unpublished disclosure item avoids a breach only if it was waived by the publication deadline', async (t) => {
  const {hr, address, result} = await overdueItem(t)
  const waiver = createFormSubmitterForLink(t, hr, `${address}/waiver`)
  await waiver.send({reason})
  t.like(await result(), {outcome: 'breached'})
  await waiver.send({waivedOn: '2027-04-30'})
  t.like(await result(), {outcome: 'not-applicable'})
})

test('an amended self-assessment is checked against the deadline by its first submission date, which can be corrected', async (t) => {
  const {deps, step, decide} = await setUpPmqaYear(t)
  const results = () => checkAndListRuleResults({deps}, 'public-sector-development/pmqa-submitted')
  async function submit(submittedOn: string) {
    setToday(deps, submittedOn)
    await step('review')
    await decide('approve')
    await step('submission', {submittedOn})
  }
  await submit('2027-10-31')
  await step('amendment', {reason})
  await submit('2027-11-10')
  t.like(await results(), [{state: 'met'}])
  await step('correction', {firstSubmittedOn: '2027-11-01', submittedOn: '2027-11-10', reason})
  t.like(await results(), [{state: 'late'}])
})
