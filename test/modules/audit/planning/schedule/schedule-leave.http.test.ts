import test from 'ava'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {schedule2571Path, setUpUnscheduledEngagement} from '../../../../support/modules/audit/schedule.ts'
import {insertTestLeave} from '../../../../support/modules/personnel/leave.ts'

const leaves = '/audit/schedule/leaves'
const days = {fromDay: '1/11/2570', toDay: '2/11/2570'}

test('leave entered in the audit schedule is stored as personnel leave, and is editable in the schedule only until it is decided', async (t) => {
  const {auditor, chief, governor, other} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, auditor, leaves, {officialId: other, kind: 'sick', ...days, note: 'ผ่าฟันคุด'})
  const [{id, note}] = (await readPageJson(auditor, schedule2571Path)).leaves
  t.is(note, 'ผ่าฟันคุด')
  for (const path of [schedule2571Path, `${leaves}/${id}/edit`])
    t.notRegex((await chief.client.get(path)).text, /ผ่าฟันคุด/)
  await postAndAssertAccepted(t, chief, `${leaves}/${id}`, {
    kind: 'sick',
    ...days,
    toDay: '3/11/2570',
    note: '',
    version: '1',
  })
  const page = await readPageJson(governor, `/personnel/leave/${id}`)
  t.like(page, {state: 'waiting', daysCounted: 3})
  t.regex(JSON.stringify(page.facts), /ผ่าฟันคุด/)
  await postAndAssertAccepted(t, governor, `/personnel/leave/${id}/decision`, {outcome: 'approve', version: '2'})
  t.like((await readPageJson(auditor, schedule2571Path)).leaves, [{id, edit: null, removal: null}])
  t.is((await auditor.client.post(`${leaves}/${id}/removal`, {version: '3'})).status, 409)
  t.is((await auditor.client.post(`${leaves}/${id}`, {kind: 'training', ...days, version: '3'})).status, 409)
})

test('training stays in the audit schedule unless its type is changed to leave, and leave from the personnel register also reduces capacity', async (t) => {
  const {deps, auditor, other} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, auditor, leaves, {officialId: other, kind: 'training', ...days, note: ''})
  const [{id}] = (await readPageJson(auditor, schedule2571Path)).leaves
  const isLeave = async () => (await auditor.client.get(`/personnel/leave/${id}`)).status === 200
  t.false(await isLeave())
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}`, {kind: 'vacation', ...days, version: '1'})
  t.true(await isLeave())
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}`, {kind: 'other-work', ...days, version: '1'})
  t.false(await isLeave())
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}`, {kind: 'training', ...days, version: '1'})
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}/removal`, {version: '2'})
  await insertTestLeave(deps, other, ['maternity', '2027-11-08', '2027-11-09'])
  await insertTestLeave(deps, other, ['vacation', '2027-11-10', '2027-11-11'], {state: 'refused'})
  const page = await readPageJson(auditor, schedule2571Path)
  t.deepEqual(
    page.leaves.map(({kind}: {kind: string}) => kind),
    ['ลา'],
  )
  t.is(page.items.find((row: {id: string}) => row.id === other).months[1].away, 2)
})
