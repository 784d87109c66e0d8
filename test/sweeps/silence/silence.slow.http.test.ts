// An empty optional field accuses nobody: see 'Silence' in docs/developing/rules.md.
import {readdirSync} from 'node:fs'
import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import {addDays} from '#thai'
import {createFormSubmitterForLink} from '../duties/linked-form.ts'
import type {RuleTestCases} from '../duties/row.ts'
import {checkAndListRuleResults, setToday} from '../duties/scenarios.ts'
import {entries} from './entries.ts'

/** The other subjects, each with the rule whose row in `test/sweeps/duties/rows` enters such a record and its act. */
const ruleOfRowBySubject: Record<string, string> = {
  auditor: 'code-of-ethics-acknowledged',
  engagement: 'audit-report-within-two-months',
  'audit-report-year': 'annual-report-made',
  'charter-year': 'charter-reviewed-yearly',
  'independence-year': 'independence-confirmed-yearly',
  'quality-programme': 'external-assessment-every-five-years',
  'external-assessment': 'external-assessment-every-five-years',
  'self-assessment-year': 'internal-assessment-yearly',
  'quality-report-year': 'assessment-results-reported',
  'committee-quarter': 'audit-committee-meets',
  'committee-year': 'good-governance-meets',
  'performance-agreement': 'agreement-complete',
  'agreement-year': 'agreement-complete',
  appraisal: 'appraisal-round-held',
  'appraisal-half-year': 'appraisal-round-held',
  'pay-rise': 'pay-rise-ordered',
  'pay-rise-round': 'pay-rise-ordered',
  'pay-rise-half-year': 'pay-rise-ordered',
  'employee-rise': 'employee-rise-ordered',
  'employee-rise-year': 'employee-rise-ordered',
  complaint: 'fact-finding-time',
  grievance: 'grievance-in-30-days',
  'penalty-order': 'appeal-clock',
  appeal: 'appeal-clock',
  'post-change': 'post-change-notified',
  'permission-request': 'permission-in-time',
  'service-link': 'agency-reports-in-15-days',
  'centre-reporting': 'monthly-report-sent',
  'office-year': 'ethics-report-in-october',
  'gift-policy-year': 'gift-policy-yearly',
  'openness-year': 'disclosure-items-published',
  'pmqa-year': 'pmqa-submitted',
  'risk-management': 'risk-plan-yearly',
  'access-request': 'access-in-30-days',
}

/** Mukda writes these records itself. */
const subjectsWithoutForm = ['traffic-log']

const files = readdirSync(new URL('../duties/rows', import.meta.url))
const tables: RuleTestCases[] = await Promise.all(
  files.map(async (file) => (await import(`../duties/rows/${file}`)).rows),
)

const sortUnique = (names: string[]) => [...new Set(names)].sort()

/** Asserts that each subject has results and no breach. `isOtherDuty` excuses the duties that a row leaves undone. */
async function assertNoBreach(
  t: ExecutionContext,
  deps: Deps,
  subjects: string[],
  isOtherDuty = (_: {id: string; dueOn: string | null}) => false,
) {
  await runComplianceCheck(deps, {full: true})
  const results = await deps.db.selectFrom('ruleResult').selectAll().where('subject', 'in', subjects).execute()
  t.deepEqual(sortUnique(results.map(({subject}) => subject)), sortUnique(subjects))
  const breaches = results.filter((row) => row.outcome === 'breached' && !isOtherDuty(row))
  t.deepEqual(
    breaches.map(({ruleId}) => ruleId),
    [],
  )
}

test('every kind of record that rules check is entered in this sweep', (t) => {
  t.deepEqual(
    sortUnique([
      ...entries.flatMap(({subjects}) => subjects),
      ...Object.keys(ruleOfRowBySubject),
      ...subjectsWithoutForm,
    ]),
    sortUnique(listRuleSubjects(modules).map(({subject}) => subject.name)),
  )
})

for (const {title, subjects, enter} of entries)
  test(`${title}: empty optional fields cause no breach, and the linked forms take the missing answers`, async (t) => {
    const {deps, owner, open = []} = await enter(t)
    await assertNoBreach(t, deps, subjects)
    for (const {rule, no, yes} of open) {
      const read = async () => (await checkAndListRuleResults({deps}, rule))[0]
      const result = await read()
      t.is(result?.outcome, 'undecided', rule)
      const {mend, ask} = (await owner.getJson(`/compliance/results/${result?.id}`)).json()
      t.truthy(mend, `${rule} links to no form: ${ask}`)
      const form = createFormSubmitterForLink(t, owner, mend.href)
      if (no) {
        await form.send(no)
        t.is((await read())?.outcome, 'breached', rule)
      }
      if (!yes) continue
      await form.send(yes)
      t.is((await read())?.outcome, 'met', rule)
    }
  })

for (const [name, pairs] of Map.groupBy(Object.entries(ruleOfRowBySubject), ([, rule]) => rule)) {
  const subjects = pairs.map(([subject]) => subject)
  test(`${subjects.join(', ')}: a record whose act is entered in time has no breach`, async (t) => {
    const row = tables.flatMap(({deadlines}) => deadlines).find(({rule}) => rule.endsWith(`/${name}`))
    if (!row) return t.fail(`${name} has no row`)
    const {deps, owner, dueOn, perform, ...duty} = await row.arrange(t)
    setToday(deps, dueOn)
    const due = (await checkAndListRuleResults({deps, ...duty}, row.rule)).find((result) => result.dueOn === dueOn)
    setToday(deps, addDays(dueOn, 7))
    await runComplianceCheck(deps)
    const href = row.intakePath ?? (await owner.getJson(`/compliance/results/${due?.id}`)).json().mend.href
    await perform(dueOn, createFormSubmitterForLink(t, owner, href))
    await assertNoBreach(t, deps, subjects, (result) => result.dueOn !== null && result.id !== due?.id)
  })
}
