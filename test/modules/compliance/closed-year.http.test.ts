import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {
  countSecretResultsByRecord,
  loadOfficeWideStatementFigures,
  requireComplianceYear,
} from '#modules/compliance/statement/figures.ts'
import {sumResultsByStatementColumn} from '#modules/compliance/statement/statement.ts'
import {serve} from '../../support/app.ts'
import {submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {absenceRuleId, setUpComplianceOffice} from './law-office.ts'
import {changeOfficial, depsWithToday} from './support.ts'

/**
 * Sets up a request for personal data, dated 2 August 2570, that still has no recorded answer when the fiscal year ends
 * on 30 September. The test's current date is 5 October.
 */
async function overdueAtYearEnd(t: ExecutionContext) {
  const {deps, as} = await setUpComplianceOffice(t)
  const {cookie} = await as({roles: ['privacy-officer']})
  async function saveOn(day: string, path: string, typed: Record<string, string>) {
    const answer = await submitWithScan((await serve(t, depsWithToday(deps, day))).as(cookie), path, typed, [])
    t.is(answer.status, 303, extractErrorText(answer.text))
    await runComplianceCheck(depsWithToday(deps, day))
    return answer.location?.replace(/\?.*/, '') ?? ''
  }
  const letter = {kind: 'see', from: 'public', applicant: 'ก', contact: 'ข', identifiedBy: 'บัตร', words: 'ขอดู'}
  const request = await saveOn('2027-09-30', '/duties/privacy/requests/new', {...letter, receivedOn: '2/8/2570'})
  const {ruleId} = await deps.db
    .selectFrom('ruleResult')
    .select('ruleId')
    .where((where) => where.and({subjectId: request.split('/').at(-1) ?? '', outcome: 'breached'}))
    .executeTakeFirstOrThrow()
  async function countsIn(year: number) {
    const {tallies} = await loadOfficeWideStatementFigures(depsWithToday(deps, '2027-10-05'), deps.db, year)
    return sumResultsByStatementColumn(tallies.filter((tally) => tally.ruleId === ruleId && !tally.isOlder))
  }
  const answerOn = (answeredOn: string) =>
    saveOn('2027-10-05', `${request}/answer`, {state: 'granted', answer: 'ให้ดู', answeredOn})
  return {deps, ruleId, countsIn, answerOn}
}

for (const [what, answeredOn, expected] of [
  ['done in October counts as late', '4/10/2570', {checked: 1, met: 0, late: 1, open: 0}],
  ['done in time but entered in October counts as met', '20/8/2570', {checked: 1, met: 1, late: 0, open: 0}],
] as const)
  test(`a duty that was overdue on 30 September and was ${what} in that year’s totals, and is still counted once after an upgrade`, async (t) => {
    const {deps, ruleId, countsIn, answerOn} = await overdueAtYearEnd(t)
    t.like(await countsIn(2570), {checked: 1, open: 1})
    await answerOn(answeredOn)
    t.like(await countsIn(2570), expected)
    t.like(await countsIn(2571), {checked: 0})
    // Simulate the data left by an upgrade of Mukda: the current compliance result has an `occurrence` key, but its
    // earlier results have none. The counts must not change.
    await deps.db.updateTable('ruleResult').set({occurrence: '1'}).where('ruleId', '=', ruleId).execute()
    t.like(await countsIn(2570), expected)
  })

test('a breach that is fixed after the fiscal year ends stays in that year’s totals, but is no longer shown as unresolved', async (t) => {
  const {deps, absent} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {absentSince: null, retiresOn: '2060-10-01'})
  await runComplianceCheck(deps)
  const october = depsWithToday(deps, '2027-10-05')
  async function statusWith(retiresOn: string) {
    await changeOfficial(october, absent, {retiresOn})
    await runComplianceCheck(october)
    const {tallies} = await loadOfficeWideStatementFigures(october, deps.db, 2570)
    return tallies
      .filter(({ruleId}) => ruleId === 'civil-service/retirement-date')
      .map(({status, count}) => [status, count])
  }
  t.deepEqual(await statusWith('2061-10-01'), [['open', 1]])
  t.deepEqual(await statusWith('2040-10-01'), [['past', 1]])
})

for (const [openedOn, status] of [
  ['2027-03-01', 'met'],
  ['2027-10-11', 'past'],
] as const)
  test(`a long absence is counted once in the previous fiscal year if its disciplinary case, opened on ${openedOn}, is entered in October`, async (t) => {
    const {deps, absent} = await setUpComplianceOffice(t)
    await runComplianceCheck(depsWithToday(deps, '2027-02-01'))
    const october = depsWithToday(deps, '2027-10-12')
    await changeOfficial(october, absent, {disciplinaryCaseOpenedOn: openedOn})
    await runComplianceCheck(october)
    const groups = await countSecretResultsByRecord(
      october,
      deps.db,
      await requireComplianceYear(october, deps.db, 2570),
    )
    t.deepEqual(
      groups.flatMap(({tally}) => (tally.ruleId === absenceRuleId ? tally.status : [])),
      [status],
    )
  })

test('a missed deadline that had been extended into the next fiscal year is not reported as a breach of the previous year', async (t) => {
  const {deps, absent} = await setUpComplianceOffice(t)
  await changeOfficial(deps, absent, {onProbationSince: '2027-01-10', probationEvaluations: 0})
  await runComplianceCheck(depsWithToday(deps, '2027-09-30'))
  await changeOfficial(deps, absent, {onProbationSince: '2027-05-10'})
  for (const [day, status] of [
    ['2027-10-05', 'due'],
    ['2027-12-01', 'open'],
  ] as const) {
    const later = depsWithToday(deps, day)
    await runComplianceCheck(later)
    const statusesIn = async (year: number) =>
      (await loadOfficeWideStatementFigures(later, deps.db, year)).tallies.flatMap((tally) =>
        tally.ruleId === 'civil-service/probation-evaluated' ? tally.status : [],
      )
    t.deepEqual([await statusesIn(2570), await statusesIn(2571)], [[], [status]])
  }
})

for (const [what, change, expected] of [
  ['discarded in October is counted in neither fiscal year', {state: 'discarded'}, [0, 0]],
  ['signed in October is counted only in the new fiscal year', {state: 'approved', orderedOn: '2027-10-02'}, [0, 1]],
] as const)
  test(`a draft personnel order that breaches a rule and is ${what}`, async (t) => {
    const {deps, hr, official} = await setUpPersonnelOrderOffice(t)
    const promotion = {
      kind: 'promote',
      subject: 'เลื่อนข้าราชการ',
      effectiveOn: '1/2/2570',
      cites: 'มาตรา 63',
      delegationCited: 'no',
    }
    const order = (await hr.post('/personnel/orders', promotion)).location?.split('?')[0]
    await hr.post(`${order}/lines`, {
      officialId: official.id,
      toPositionType: 'วิชาการ',
      toPositionLevel: 'ชำนาญการพิเศษ',
    })
    await runComplianceCheck(deps)
    const {ruleId} = await deps.db
      .selectFrom('ruleResult')
      .select('ruleId')
      .where((where) => where.and({subject: 'appointment', outcome: 'breached'}))
      .executeTakeFirstOrThrow()
    await deps.db.updateTable('personnelOrder').set(change).execute()
    const october = depsWithToday(deps, '2027-10-05')
    await runComplianceCheck(october, {full: true})
    const years = await Array.fromAsync([2570, 2571], (year) => loadOfficeWideStatementFigures(october, deps.db, year))
    t.deepEqual(
      years.map(({tallies}) => tallies.filter((tally) => tally.ruleId === ruleId).length),
      [...expected],
    )
    t.deepEqual(
      years.flatMap(({removals}) => removals),
      [],
    )
  })
