import test from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {loadOfficeWideStatementFigures} from '#modules/compliance/statement/figures.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {
  approveCharter,
  enterPastAssessment,
  setUpAuditUnitForYearlyDuties,
} from '../../support/modules/audit/yearly-duties.ts'
import {recordOrderAndPutInForce} from '../../support/modules/personnel/leaving.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {assessorAppointmentInput, assessorInput, assessorsUrl} from '../../support/modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../support/modules/quality/quality.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const ethics = 'comptroller-general/code-of-ethics-acknowledged'
const training = 'internal-auditors/auditor-training-hours'
const independence = 'internal-auditors/independence-confirmed-yearly'
const cycle = 'comptroller-general/external-assessment-every-five-years'
const reason = 'พิมพ์ผิด'

const statesOf = async (deps: Deps, rule: string, subjectId?: string) =>
  (await checkAndListRuleResults({deps, ...(subjectId && {subjectId})}, rule, {full: true})).map(({state}) => state)

test('a confirmation of independence that names no fiscal year is applied to the oldest overdue year, and can be corrected and withdrawn', async (t) => {
  const {deps, chief, owner, unit} = await setUpAuditUnitForYearlyDuties(t)
  const path = `/audit/units/${unit}/confirmation`
  setToday(deps, '2028-10-05')
  for (const wrong of [{confirmedOn: '2028-10-06'}, {fiscalYear: '2573'}, {fiscalYear: 'x'}])
    t.is((await owner.post(path, {confirmedOn: '', fiscalYear: '', ...wrong})).status, 422)
  await postAndAssertAccepted(t, chief, path)
  t.deepEqual(await statesOf(deps, independence), ['late', 'open', 'due'])
  t.deepEqual(await listHtmlValidationErrors((await owner.get('/audit/auditors')).text), [])
  const [entry] = (await readPageJson(chief, '/audit/auditors')).units[0].confirmations
  await createFormSubmitterForLink(t, owner, entry.correction).send({
    confirmedOn: '2028-09-30',
    fiscalYear: '2571',
    reason,
  })
  t.deepEqual(await statesOf(deps, independence), ['open', 'met', 'due'])
  await postAndAssertAccepted(t, chief, entry.mistake, {reason})
  t.deepEqual(await statesOf(deps, independence), ['open', 'open', 'due'])
})

test('only the auditor can correct or withdraw their acknowledgement of the code of ethics', async (t) => {
  const {deps, auditor, owner, auditorId, auditorPage} = await setUpAuditUnitForYearlyDuties(t)
  setToday(deps, '2027-10-05')
  await postAndAssertAccepted(t, auditor, `${auditorPage}/acknowledgement`)
  t.deepEqual(await statesOf(deps, ethics, auditorId), ['late', 'due'])
  t.deepEqual(await listHtmlValidationErrors((await auditor.client.get(auditorPage)).text), [])
  const [entry] = (await readPageJson(auditor, auditorPage)).acknowledgements
  const corrected = {acknowledgedOn: '2027-09-30', reason}
  for (const path of [entry.correction, entry.mistake]) t.is((await owner.post(path, corrected)).status, 403)
  await createFormSubmitterForLink(t, auditor.client, entry.correction).send(corrected)
  t.deepEqual(await statesOf(deps, ethics, auditorId), ['met', 'due'])
  await postAndAssertAccepted(t, auditor, entry.mistake, {reason})
  t.deepEqual(await statesOf(deps, ethics, auditorId), ['open', 'due'])
})

test('a training record, including one from before the upgrade, counts for the year of its date unless another year is entered', async (t) => {
  const {deps, chief, owner, auditorId, auditorPage} = await setUpAuditUnitForYearlyDuties(t)
  setToday(deps, '2027-10-05')
  await postAndAssertAccepted(t, chief, `${auditorPage}/trainings`, {topic: 'พัสดุ', heldOn: '2027-10-05', hours: '40'})
  t.deepEqual(await statesOf(deps, training, auditorId), ['open', 'met'])
  await deps.db.updateTable('auditorTraining').set({fiscalYear: null}).execute()
  t.deepEqual(await statesOf(deps, training, auditorId), ['open', 'met'])
  await createFormSubmitterForLink(t, owner, (await readPageJson(chief, auditorPage)).trainings[0].correction).send({
    fiscalYear: '2570',
    reason,
  })
  t.deepEqual(await statesOf(deps, training, auditorId), ['late', 'due'])
})

test('an auditor who leaves the unit keeps the breaches of past years and has no further annual duties', async (t) => {
  const {deps, staff, id, auditorId} = await setUpAuditUnitForYearlyDuties(t)
  setToday(deps, '2027-10-05')
  await runComplianceCheck(deps)
  const {client} = await staff('hr-head', 'ฝ่ายบุคคล')
  await recordOrderAndPutInForce(
    t,
    deps,
    client,
    {kind: 'relocate', effectiveOn: '5/10/2570'},
    {officialId: auditorId, toUnitId: id('สำนักงานคลังจังหวัดมุกดาหาร')},
  )
  setToday(deps, '2029-01-15')
  for (const rule of [ethics, training]) t.deepEqual(await statesOf(deps, rule, auditorId), ['past'])
  t.deepEqual(await statesOf(deps, 'comptroller-general/auditor-committee-duty', auditorId), [])
})

test('correcting a charter review updates the compliance result and the date of the charter’s last review', async (t) => {
  const office = await setUpAuditUnitForYearlyDuties(t)
  const {deps, chief, owner} = office
  const rule = 'comptroller-general/charter-reviewed-yearly'
  const charter = await approveCharter(t, office)
  setToday(deps, '2028-10-05')
  await createFormSubmitterForLink(t, owner, `${charter}/review`).send({reviewedOn: '2028-10-05', result: 'fit'})
  t.deepEqual(await statesOf(deps, rule), ['met', 'late', 'due'])
  await createFormSubmitterForLink(t, owner, (await readPageJson(chief, charter)).reviews[0].correction).send({
    reviewedOn: '2028-09-05',
    reason,
  })
  t.deepEqual(await statesOf(deps, rule), ['met', 'met', 'due'])
  t.like(await deps.db.selectFrom('auditCharter').selectAll().execute(), [{reviewedOn: '2028-09-05'}])
})

test('a self-assessment concluded after its fiscal year ended counts as late for that year, and does not satisfy the following year’s requirement', async (t) => {
  const {deps, chief, owner} = await setUpAuditUnitForYearlyDuties(t)
  const rule = 'internal-auditors/internal-assessment-yearly'
  const assessment = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
  await submitAllPracticeScores(t, chief, assessment, '5')
  t.is((await owner.get(`${assessment}/dates`)).status, 409)
  setToday(deps, '2027-10-20')
  await submitAssessmentConclusion(t, chief, assessment)
  t.deepEqual(await statesOf(deps, rule), ['late', 'due'])
  await createFormSubmitterForLink(t, owner, `${assessment}/dates`).send({completedOn: '2027-09-20', reason})
  t.deepEqual(await statesOf(deps, rule), ['met', 'due'])
})

test('an external assessment that was 82 days late is reported as late, even if it took place before the office began keeping records in Mukda', async (t) => {
  const {deps, chief} = await setUpAuditUnitForYearlyDuties(t)
  t.deepEqual(await statesOf(deps, cycle), ['undecided'])
  await enterPastAssessment(t, chief, '2019-06-30')
  t.deepEqual(await statesOf(deps, cycle), ['undecided', 'due'])
  await enterPastAssessment(t, chief, '2024-09-20')
  t.deepEqual(await statesOf(deps, cycle), ['late', 'due'])
})

test('an assessment is checked as of its completion date, even if it is recorded late or an assessor is removed afterwards', async (t) => {
  const {deps, chief, owner} = await setUpAuditUnitForYearlyDuties(t)
  const assessment = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general'}),
  )
  const page = await postAndAssertAccepted(t, chief, assessorsUrl, assessorInput())
  await postAndAssertAccepted(t, chief, `${assessment}/assessors`, assessorAppointmentInput(idFromPath(page)))
  await createFormSubmitterForLink(t, owner, `${page}/edit`).send({workedUntil: '2026-12-31'})
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  await submitAllPracticeScores(t, chief, assessment, '5')
  setToday(deps, '2027-05-15')
  await createFormSubmitterForLink(t, owner, `${assessment}/conclusion`).send({
    verdict: 'ผ่าน',
    summary: 'ดี',
    completedOn: '2027-01-15',
  })
  t.deepEqual(await statesOf(deps, 'internal-auditors/improvement-plan-after-assessment'), ['met'])
  const part = await deps.db.selectFrom('assessmentAssessor').select('id').executeTakeFirstOrThrow()
  await createFormSubmitterForLink(t, owner, `${assessment}/assessors/${part.id}/end`).send({reason})
  t.deepEqual(await statesOf(deps, 'internal-auditors/assessors-independent-and-qualified'), ['past'])
})

test('the ethics acknowledgement and independence confirmation forms state when the next one is due', async (t) => {
  const {auditor, owner, auditorPage, unit} = await setUpAuditUnitForYearlyDuties(t)
  t.regex(
    (await auditor.client.get(`${auditorPage}/acknowledgement`)).text,
    /วันที่ปัจจุบัน ทั้งนี้ ต้องรับทราบครั้งถัดไปภายใน 12 เดือน/,
  )
  t.regex((await owner.get(`/audit/units/${unit}/confirmation`)).text, /วันที่ปัจจุบัน ทั้งนี้ ต้องยืนยันครั้งถัดไปภายใน 12 เดือน/)
})

test('compliance totals omit ethics and training results for years before the first compliance check, even if an earlier release stored breaches', async (t) => {
  const {deps} = await setUpAuditUnitForYearlyDuties(t)
  await runComplianceCheck(deps)
  await runComplianceCheck(deps, {asOf: '2026-09-30'})
  const countedIn = async (year: number) =>
    (await loadOfficeWideStatementFigures(deps, deps.db, year)).tallies.filter(({ruleId}) =>
      [ethics, training].includes(ruleId),
    )
  t.deepEqual(await countedIn(2569), [])
  const {numUpdatedRows} = await deps.db
    .updateTable('ruleResultOfDay')
    .set({outcome: 'breached'})
    .where('ruleId', '=', ethics)
    .executeTakeFirstOrThrow()
  t.true(numUpdatedRows > 0)
  t.deepEqual(await countedIn(2569), [])
  t.not((await countedIn(2570)).length, 0)
})
