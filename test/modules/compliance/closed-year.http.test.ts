import test, {type ExecutionContext} from 'ava'
import {checkAll} from '#modules/compliance'
import {readOfficeFigures} from '#modules/compliance/statement/figures.ts'
import {countTallies} from '#modules/compliance/statement/statement.ts'
import {serve} from '../../support/app.ts'
import {fill} from '../../support/audit/audit-paper.ts'
import {problemsIn} from '../../support/committee/meetings.ts'
import {lawOffice} from './law-office.ts'
import {changeOfficial, onDay} from './support.ts'

/** A request for personal data of 2 August 2570 has no recorded answer on 30 September. Today is 5 October. */
async function overdueAtYearEnd(t: ExecutionContext) {
  const {deps, as} = await lawOffice(t)
  const {cookie} = await as({roles: ['privacy-officer']})
  async function saveOn(day: string, path: string, typed: Record<string, string>) {
    const answer = await fill((await serve(t, onDay(deps, day))).as(cookie), path, typed, [])
    t.is(answer.status, 303, problemsIn(answer.text))
    await checkAll(onDay(deps, day))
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
    const {tallies} = await readOfficeFigures(onDay(deps, '2027-10-05'), deps.db, year)
    return countTallies(tallies.filter((tally) => tally.ruleId === ruleId && !tally.isOlder))
  }
  const answerOn = (answeredOn: string) =>
    saveOn('2027-10-05', `${request}/answer`, {state: 'granted', answer: 'ให้ดู', answeredOn})
  return {deps, ruleId, countsIn, answerOn}
}

for (const [what, answeredOn, expected] of [
  ['done in October is late', '4/10/2570', {checked: 1, met: 0, late: 1, open: 0}],
  ['done in time and entered in October is on time', '20/8/2570', {checked: 1, met: 1, late: 0, open: 0}],
] as const)
  test(`a duty that looked overdue on 30 September and was ${what}, and counts once across the upgrade`, async (t) => {
    const {deps, ruleId, countsIn, answerOn} = await overdueAtYearEnd(t)
    t.like(await countsIn(2570), {checked: 1, open: 1})
    await answerOn(answeredOn)
    t.like(await countsIn(2570), expected)
    t.like(await countsIn(2571), {checked: 0})
    // An upgrade gives the current result the key of an occurrence, and leaves earlier results without one.
    await deps.db.updateTable('ruleResult').set({occurrence: '1'}).where('ruleId', '=', ruleId).execute()
    t.like(await countsIn(2570), expected)
  })

test('a wrong state that is corrected after 30 September stays a failure of its year, and is no longer open', async (t) => {
  const {deps, absent} = await lawOffice(t)
  await changeOfficial(deps, absent, {absentSince: null, retiresOn: '2060-10-01'})
  await checkAll(deps)
  const october = onDay(deps, '2027-10-05')
  async function statusWith(retiresOn: string) {
    await changeOfficial(october, absent, {retiresOn})
    await checkAll(october)
    const {tallies} = await readOfficeFigures(october, deps.db, 2570)
    return tallies
      .filter(({ruleId}) => ruleId === 'civil-service/retirement-date')
      .map(({status, count}) => [status, count])
  }
  t.deepEqual(await statusWith('2061-10-01'), [['open', 1]])
  t.deepEqual(await statusWith('2040-10-01'), [['past', 1]])
})
