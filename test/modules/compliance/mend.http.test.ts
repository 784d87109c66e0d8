import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {actionableOutcomes} from '#modules/compliance/result.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'

const readers = [
  'governor',
  'chief-auditor',
  'auditor',
  'hr-head',
  'centre-head',
  'secretary',
  'control-secretary',
  'privacy-officer',
]

async function checked(t: ExecutionContext) {
  t.timeout(120_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  await runComplianceCheck(deps, {full: true})
  return {deps, rows: await deps.db.selectFrom('ruleResult').selectAll().execute()}
}

onceOf(test)(
  'every result that needs action links to a page that its reader can open, or says who can act',
  async (t) => {
    const {deps, rows} = await checked(t)
    disablePermissionReplay(deps)
    const nobody = await serve(t, deps)
    const open = rows.filter(({outcome}) => actionableOutcomes.includes(outcome))
    const samples = [
      ...Map.groupBy(open, ({subject, ruleId, urgency}) => `${subject} ${ruleId} ${urgency}`).values(),
    ].flatMap((alike) => alike.slice(0, 2))
    const faults: string[] = []
    const linked = new Set<string>()
    for (const account of readers) {
      const reader = await signedInClient(deps, nobody, account)
      for (const {id, ruleId} of samples) {
        const page = await reader.getJson(`/compliance/results/${id}`)
        if (page.status === 404) continue
        const {mend, ask} = page.json()
        if (mend) linked.add(id)
        const status = mend && (await reader.get(mend.href)).status
        if (mend ? status >= 400 : !ask) faults.push(`${account} ${ruleId} ${mend?.href} ${status}`)
      }
    }
    t.deepEqual(faults, [])
    t.true(linked.size > samples.length / 2)
  },
)
