import test from 'ava'
import type {Caller, Deps} from '#core'
import type {Facts, Rule} from '#core/rules'
import {fixedDateClock} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {runComplianceCheck} from '#modules/compliance'
import {currentRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {evaluateRecords} from '#modules/compliance/evaluate-records.ts'
import {buildValidityPeriodsByRule} from '#modules/compliance/law.ts'
import {findResultResolutionLink} from '#modules/compliance/resolving-form.ts'
import {buildResultViewContext} from '#modules/compliance/result-view.ts'
import {listRuleSubjects} from '#modules/compliance/rule-subject.ts'
import {importOfficials} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {holidayCalendar} from '#services/settings'
import {generatedHeadings, generateOfficials} from '../../../bench/officials-generator.ts'
import {testDay, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {readListedResults} from '../../support/modules/compliance/results.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {setRecordsBeginDate} from '../../support/services/live.ts'
import {setUpEmptyInstallation} from '../../support/services/new-office.ts'

const breached = async ({db}: Deps) =>
  (await db.selectFrom('ruleResult').select('ruleId').distinct().where('outcome', '=', 'breached').execute()).map(
    ({ruleId}) => ruleId,
  )

const independence = 'internal-auditors/independence-confirmed-yearly'

test('a new province that starts in January with 400 officials and an audit unit has no breaches for a year', async (t) => {
  const {deps, as, start, addUnits} = await setUpEmptyInstallation(t)
  await start()
  const {units, named} = await addUnits()
  const rows = generateOfficials(400, units)
  const workbook = await writeWorkbook({sheet: 'บุคลากร', headings: generatedHeadings, rows})
  t.is((await importOfficials(deps, await consoleCaller(deps), workbook)).created, 400)
  await runJobs(deps)
  t.deepEqual(await breached(deps), [])
  Object.assign(deps.clock, fixedDateClock('2027-10-01'))
  await runComplianceCheck(deps)
  t.false((await breached(deps)).includes('comptroller-general/code-of-ethics-acknowledged'))
  const auditor = await as('chief-auditor', named('จังหวัดยโสธร').id)
  const items = await readListedResults(auditor, '/compliance/results?outcome=undecided')
  t.regex(JSON.stringify(items), /code-of-ethics-acknowledged/, 'the first year may be on paper')

  await runComplianceCheck({...deps, clock: fixedDateClock('2028-01-14')})
  t.false((await breached(deps)).includes(independence))
  await runComplianceCheck({...deps, clock: fixedDateClock('2028-01-15')})
  t.true((await breached(deps)).includes(independence))
})

test('a module’s own start date for record keeping overrides the office-wide start date', async (t) => {
  const {deps, start, addUnits} = await setUpEmptyInstallation(t)
  await start()
  await addUnits()
  await runJobs(deps)
  await setRecordsBeginDate(deps, 'records.audit', '2024-10-01')
  await runJobs(deps)
  t.true((await breached(deps)).includes(independence))
})

test('a duty that was due before record keeping began is undecided if nothing is recorded, but a recorded or later failure is a breach', async (t) => {
  const deps = await testDeps(t)
  const catalogue = currentRuleCatalogue(deps)
  const calendar = await holidayCalendar(deps.db)
  async function outcomeOf(id: string, facts: Facts, beginsOn: string) {
    const rules = [...catalogue.rules.values()].filter((rule) => rule.id.endsWith(`/${id}`))
    const subject = listRuleSubjects(deps.modules).find((each) => each.subject.name === rules[0]?.subject.name)
    if (!subject) throw new Error(`no rule ${id}`)
    const law = {deps, asOf: testDay, catalogue, calendar, numbers: [], periods: buildValidityPeriodsByRule(rules, [])}
    const recordsBegin = new Map([[subject.subject.name, beginsOn]])
    return (
      await evaluateRecords({...law, recordsBegin}, subject, rules, [{id: '1', label: '', unitId: null, facts}])
    )[0]?.outcome
  }
  const plan = {fiscalYearStartsOn: '2026-10-01', approvedOn: null}
  const charter = {approvedOn: '2026-09-20', approvedBy: 'governor', publishedToAuditeesOn: null}
  const finding = {countsFrom: '2026-09-17', doneOn: null}
  for (const [id, facts, beginsOn, expected] of [
    ['annual-plan-approved-in-september', plan, '2026-10-01', 'undecided'],
    ['annual-plan-approved-in-september', plan, '2026-09-30', 'breached'],
    ['annual-plan-approved-in-september', {...plan, approvedOn: '2026-10-15'}, testDay, 'breached'],
    ['annual-plan-approved-in-september', {...plan, approvedOn: '2026-09-15'}, testDay, 'met'],
    ['charter-approved-and-published', charter, '2026-09-21', 'undecided'],
    ['charter-approved-and-published', charter, '2026-09-20', 'breached'],
    ['finding-followed-up', finding, '2026-11-17', 'undecided'],
    ['finding-followed-up', finding, '2026-09-19', 'undecided'],
    ['finding-followed-up', finding, '2026-09-18', 'breached'],
  ] as const)
    t.is(await outcomeOf(id, facts, beginsOn), expected, `${id} ${JSON.stringify(facts)} from ${beginsOn}`)
})

test('a result that lacks only a holiday table links to the holiday form, or says whom to ask', async (t) => {
  const deps = await testDeps(t)
  const rule = currentRuleCatalogue(deps).rules.get(independence) as Rule
  const grounds = JSON.stringify({missing: {facts: [], holidayYears: [2035]}})
  const row = {subject: 'audit-unit', subjectId: '1', unitId: null, outcome: 'undecided', grounds, asOf: testDay}
  const remedyWith = (reader: Caller) =>
    findResultResolutionLink(deps, reader, buildResultViewContext(deps, reader.ability, 'th'), {
      ...row,
      ruleId: rule.id,
    } as Parameters<typeof findResultResolutionLink>[3])
  t.is((await remedyWith(await consoleCaller(deps))).mend?.href, '/settings/holidays/years/new?year=2578')
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const {caller} = await createTestPerson(deps, {roles: ['chief-auditor'], unitId})
  t.regex((await remedyWith(caller)).ask ?? '', /ตารางวันหยุดราชการ/)
})
