import test from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {buildTaskQueue, collectTasks} from '#services/tasks'
import type {Client} from '../../support/app.ts'
import {setUpOfficeWithPersonnelFile} from '../../support/modules/personnel/probation.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'
import {checkAndListRuleResults} from '../../sweeps/duties/scenarios.ts'

const queueOf = async (deps: Deps, client: Client) =>
  buildTaskQueue(await collectTasks(deps, await loadCallerOfClient(deps, client)), deps.clock.today())

for (const [stage, onProbationSince, probationEvaluations] of [
  ['first', '2026-10-16', '0'],
  ['last', '2026-07-16', '1'],
] as const)
  test(`the ${stage} probation evaluation is on HR’s Today page the day before it is due`, async (t) => {
    const {deps, owner, id} = await setUpOfficeWithPersonnelFile(t, {onProbationSince, probationEvaluations})
    await runComplianceCheck(deps)
    const rows = (await queueOf(deps, owner)).filter(({dueOn}) => dueOn === '2027-01-16')
    t.like(rows, [{label: {key: 'personnel.tile.probation'}, heading: 'soon', href: `/personnel/officials/${id}`}])
    t.is(rows.length, 1)
  })

test('an unrecorded retirement whose date also breaches the rule is one row on the Today page, with its date', async (t) => {
  const {deps, owner, id} = await setUpOfficeWithPersonnelFile(t)
  await deps.db.updateTable('official').set({retiresOn: '2026-10-01'}).where('id', '=', id).execute()
  const results = await checkAndListRuleResults({deps, subjectId: id}, 'civil-service/retirement-date', {full: true})
  t.like(results, [{outcome: 'breached'}])
  const rows = (await queueOf(deps, owner)).filter(
    ({label, duty}) => label.key === 'personnel.tile.exits' || duty?.includes('retirement-date'),
  )
  t.deepEqual(
    rows.map(({label, dueOn}) => [label.key, dueOn]),
    [['personnel.tile.exits', '2026-10-01']],
  )
})
