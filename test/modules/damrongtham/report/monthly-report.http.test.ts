import test from 'ava'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {evaluateRuleOnDays, readStoredRuleResult} from '../../../support/modules/compliance/rule-outcome.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {readPreviewHash} from '../../../support/pages/html.ts'
import {setRecordsBeginDate} from '../../../support/services/live.ts'

const rule = 'interior/monthly-report-sent'
const paper = (month: string) => `/damrongtham/reports/from-paper?month=${month}`
const sending = (month: string) => `/damrongtham/reports/sending?month=${month}`
const sent = {sentOn: '5/11/2569', letterNumber: 'มห 1/1', version: '0'}

test('a report is required for every month since record keeping began, and can be either issued in Mukda or recorded as sent on paper', async (t) => {
  const {deps, officer, governor, contact, matter} = await setUpDamrongthamCentre(t)
  await matter({receivedOn: '2026-10-01'})
  await setRecordsBeginDate(deps, 'records.centre', '2026-10-15')
  const {outcome, mend} = await readStoredRuleResult(deps, officer, rule)
  t.deepEqual([outcome, mend], ['breached', sending('2026-10')])
  t.like(await readStoredRuleResult(deps, governor, rule), {status: 200, mend: undefined})
  t.like(await readStoredRuleResult(deps, contact, rule), {status: 404})
  await postAcceptedForm(t, officer, paper('2026-10'), sent)
  const seen = readPreviewHash(await officer.get(sending('2026-12')))
  await postAcceptedForm(t, officer, sending('2026-12'), {version: '0', seen})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-01-15'), ['met', 'breached', 'breached', 'due'])
  t.is((await officer.getJson('/damrongtham/reports?month=owed')).json().period.month, '2026-11')
  await postAcceptedForm(t, officer, paper('2026-11'), {...sent, sentOn: '10/12/2569'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-02-11'), ['met', 'met', 'breached', 'breached', 'due'])

  // Simulates reports that were issued before the compliance rule on monthly reports existed. Such reports have no
  // `firstSentOn`.
  await deps.db.updateTable('centreReport').set({firstSentOn: null}).execute()
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-01-15'), ['met', 'met', 'due'])
})

test('a monthly report for the month before record keeping began is required, and can be recorded as sent on paper', async (t) => {
  const {deps, officer} = await setUpDamrongthamCentre(t)
  await setRecordsBeginDate(deps, 'records.centre', '2027-01-01')
  t.like(await readStoredRuleResult(deps, officer, rule), {outcome: 'breached', mend: paper('2026-12')})
  t.like((await officer.getJson('/damrongtham/reports?month=2026-12')).json().sending, [{href: paper('2026-12')}])
  await postAcceptedForm(t, officer, paper('2026-12'), {...sent, sentOn: '5/1/2570'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2027-01-15'), ['met', 'due'])
})

test('the centre can record a report sent on paper once per completed month, and can correct it', async (t) => {
  const {officer, governor, matter} = await setUpDamrongthamCentre(t)
  await matter({receivedOn: '2026-10-01'})
  for (const sentOn of ['30/10/2569', '16/1/2570']) {
    const {error} = (await officer.postJson(paper('2026-10'), {sentOn})).json()
    t.deepEqual(Object.keys(error.fields).sort(), ['letterNumber', 'sentOn'])
  }
  t.is((await governor.post(paper('2026-10'), sent)).status, 403)
  t.is((await officer.post(paper('2027-01'), {...sent, sentOn: '15/1/2570'})).status, 409)
  await postAcceptedForm(t, officer, paper('2026-10'), sent)
  t.is((await officer.post(paper('2026-10'), sent)).status, 409)
  await postAcceptedForm(t, officer, paper('2026-10'), {...sent, letterNumber: 'มห 1/2', version: '1'})
  t.regex((await governor.getJson('/damrongtham/reports?month=2026-10')).json().notice.title, /มห 1\/2/)
})
