import test from 'ava'
import {matterStates} from '#modules/damrongtham/matter/matter.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

onceOf(test)(
  'the demo data has matters of two years, old matters for disposal, seven districts and every status, and auditors see their counts',
  async (t) => {
    t.timeout(120_000)
    const deps = await createSeededTestDeps(t, exampleProvince)
    const rows = await deps.db.selectFrom('matter').selectAll().execute()
    t.true(rows.length >= 150)
    t.deepEqual([...new Set(rows.map(({state}) => state))].sort(), matterStates.toSorted())
    t.deepEqual([...new Set(rows.map(({fiscalYear}) => fiscalYear))].sort(), [2559, 2569, 2570])
    t.is(new Set(rows.flatMap(({district}) => district ?? [])).size, 7)
    const nobody = await serve(t, deps)
    t.is((await nobody.get('/tell')).status, 200)
    const auditor = await signedInClient(deps, nobody, 'auditor')
    t.regex((await auditor.get('/audit/risk')).text, /id="centre-matters".*ที่ทำการปกครองอำเภอดอนตาล/s)
  },
)
