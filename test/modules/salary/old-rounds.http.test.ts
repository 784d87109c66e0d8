// What the nightly jobs and a correction do with a salary round that is more than a year old.
import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {loadOfficialFactsForRound} from '#modules/salary/line/read-records.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {setUpSalaryRoundWithIssuedOrders} from '../../support/modules/salary/ordered-round.ts'
import {runNightlyJobOnOldRecords} from '../../support/services/nightly-rotation.ts'

async function setUpCheckedRound(t: ExecutionContext) {
  const office = await setUpSalaryRoundWithIssuedOrders(t)
  const {deps, lineId} = office
  await office.correctLeave({leaveDays: '2', leaveTimes: '1'})
  await runJobs(deps)
  await runComplianceCheck(deps, {full: true})
  const eligibility = {subjectId: lineId, ruleId: 'civil-service/pay-rise-eligibility'}
  return {
    ...office,
    /** Changes the official's leave directly in the database, so that no event announces the change. */
    changeLeaveSilently: () =>
      deps.db
        .updateTable('officialLeaveTotal')
        .set({leaveHalves: 80})
        .where('officialId', '=', office.people.เอก.id)
        .execute(),
    readAmendmentFlag: async () =>
      (await deps.db.selectFrom('salaryLine').select('toAmend').where('id', '=', lineId).executeTakeFirst())?.toAmend,
    spoilResult: () =>
      deps.db
        .updateTable('ruleResult')
        .set({outcome: 'undecided', digest: '0'})
        .where((where) => where.and(eligibility))
        .execute(),
    readOutcome: async () =>
      (
        await deps.db
          .selectFrom('ruleResult')
          .select('outcome')
          .where((where) => where.and(eligibility))
          .executeTakeFirst()
      )?.outcome,
  }
}

test('the nightly recheck recalculates an old salary increase only on the night when its official has the turn', async (t) => {
  const {deps, people, changeLeaveSilently, readAmendmentFlag} = await setUpCheckedRound(t)
  const before = await readAmendmentFlag()
  await changeLeaveSilently()
  await runNightlyJobOnOldRecords(deps, 'salary.recheck', people.เอก.id, false)
  t.is(await readAmendmentFlag(), before)
  await runNightlyJobOnOldRecords(deps, 'salary.recheck', people.เอก.id, true)
  t.is(await readAmendmentFlag(), 1)
})

test('the nightly recheck recalculates a recent salary increase on any night', async (t) => {
  const {deps, changeLeaveSilently, readAmendmentFlag} = await setUpCheckedRound(t)
  await changeLeaveSilently()
  await scheduleJob(deps.db, {kind: 'salary.recheck'})
  await runJobs(deps)
  t.is(await readAmendmentFlag(), 1)
})

test('a corrected leave total flags an old salary increase at once, and the flag survives the following nights', async (t) => {
  const {deps, people, correctLeave, readAmendmentFlag} = await setUpCheckedRound(t)
  await correctLeave({leaveDays: '40', leaveTimes: '2'})
  await runNightlyJobOnOldRecords(deps, 'jobs.forget', people.เอก.id, false)
  t.is(await readAmendmentFlag(), 1)
  await runNightlyJobOnOldRecords(deps, 'salary.recheck', people.เอก.id, false)
  t.is(await readAmendmentFlag(), 1)
})

test('the nightly rule check repairs the result of an old salary increase only on the night when it has the turn', async (t) => {
  const {deps, lineId, spoilResult, readOutcome} = await setUpCheckedRound(t)
  await spoilResult()
  await runNightlyJobOnOldRecords(deps, 'compliance.check-all', lineId, false)
  t.is(await readOutcome(), 'undecided')
  await runNightlyJobOnOldRecords(deps, 'compliance.check-all', lineId, true)
  t.is(await readOutcome(), 'met')
})

test('the nightly rule check covers an old salary increase on any night while its result waits for a date', async (t) => {
  const {deps, lineId, spoilResult, readOutcome} = await setUpCheckedRound(t)
  await spoilResult()
  await deps.db.updateTable('ruleResult').set({againOn: '2099-01-01'}).where('subjectId', '=', lineId).execute()
  await runNightlyJobOnOldRecords(deps, 'compliance.check-all', lineId, false)
  t.is(await readOutcome(), 'met')
})

test('new leave causes a recheck of salary increases only if it begins before the last round takes effect', async (t) => {
  const {deps, people, save} = await setUpCheckedRound(t)
  async function recordSickLeave(day: string): Promise<boolean> {
    const signed = {decidedOn: day, decidedByName: 'นายลงนาม ด้วยปากกา', signedAs: 'governor'}
    const leave = {kind: 'sick', from: day, to: day, reason: 'ป่วย', hasCertificate: 'yes'}
    await save(`/personnel/leave/officials/${people.เอก.id}/paper`, {...leave, ...signed})
    return (await runJobs(deps)).some(({kind}) => kind === 'salary.recheck')
  }
  t.false(await recordSickLeave('1/4/2570'))
  t.true(await recordSickLeave('31/3/2570'))
})

test('a corrected name reaches the rule results of a salary increase, but only other corrections cause its recalculation', async (t) => {
  const {deps, hr, people, lineId} = await setUpCheckedRound(t)
  async function correctFile(fields: Record<string, string>): Promise<boolean> {
    const path = `/personnel/officials/${people.เอก.id}/correction`
    const {form} = (await hr.getJson(path)).json()
    t.true((await hr.postJson(path, {...prefilledValues(form), ...fields, reason: 'พิมพ์ผิด'})).status < 400)
    return (await runJobs(deps)).some(({kind}) => kind === 'salary.recheck')
  }
  t.false(await correctFile({firstName: 'เอกชัย', phone: '042-111-111'}))
  const results = await deps.db.selectFrom('ruleResult').select('label').where('subjectId', '=', lineId).execute()
  t.true(results.length > 0 && results.every(({label}) => label.includes('เอกชัย')))
  t.true(await correctFile({firstName: 'เอกพล', enteredOn: '2/10/2555'}))
})

test('the records of more than 1,000 chosen officials equal those that are read for the whole round', async (t) => {
  const {deps, people} = await setUpSalaryRoundWithIssuedOrders(t)
  const round = await deps.db.selectFrom('salaryRound').selectAll().executeTakeFirstOrThrow()
  const whole = (await loadOfficialFactsForRound(deps.db, round)).people
  const own = whole.filter(({officialId}) => officialId === people.เอก.id)
  t.true(own.length === 1 && whole.length > 1)
  const ids = [...Array.from({length: 1000}, () => newId()), people.เอก.id]
  const chosen = (await loadOfficialFactsForRound(deps.db, round, ids)).people
  t.deepEqual(
    chosen.map(({recorded}) => recorded),
    own.map(({recorded}) => recorded),
  )
})
