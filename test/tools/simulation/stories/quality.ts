// The audit unit assesses itself every year, and is assessed from outside every five years.
import assert from 'node:assert/strict'
import {sampleScanUpload} from '../../../support/modules/audit/audit-paper.ts'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {assessorAppointmentInput, assessorInput, assessorsUrl} from '../../../support/modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../../support/modules/quality/quality.ts'
import type {StoryRandom} from '../dice.ts'
import {trackYearlyDuty} from '../model/audit-unit.ts'
import {
  addMonths,
  type Day,
  dayInFiscalYear,
  fiscalYearOf,
  formatDateForInput,
  formatPrintedDay,
} from '../model/days.ts'
import {buildExternalAssessmentDuty, buildImprovementPlanDuty, calculateQualityPercent} from '../model/quality.ts'
import type {Person} from '../model/records.ts'
import {
  type Fields,
  firstYear,
  type SimulatedOffice,
  type Story,
  type StoryActor,
  type StorySteps,
  workDayAfter,
} from '../office.ts'
import {pickYearlyDutyDate} from './audit-unit.ts'
import {
  buildRecommendationFields,
  followUpImprovements,
  markDuplicateRecommendation,
  planImprovement,
  trackRecommendations,
} from './improvements.ts'
import {addAccount} from './staff.ts'

const assessments = '/audit/quality/assessments'
const verdict = 'เป็นไปตามมาตรฐานโดยทั่วไป'
const summary = 'ควรปรับปรุงความเป็นอิสระ'
const departmentAssessor = 'นางสุภาวดี ศรีประเสริฐ'
const peerNames = ['วิทยา แสงอรุณ', 'อำนาจ รัตนากร']

/**
 * The expected content of a quality assessment's documents. `phrases` must appear in its report and letter. `scorers`
 * are the people who scored the assessment, whom the report names even after they have left the office.
 */
type Assessment = {path: string; phrases: string[]; scorers?: Person[]}
type RecordReport = ReturnType<typeof trackYearlyDuty>

/** Scores all practices in one form, and returns the percentage that the model expects. */
async function scorePractices(
  office: SimulatedOffice,
  dice: StoryRandom,
  who: StoryActor,
  path: string,
): Promise<string> {
  const highestScore = office.model.quality.usesGlobalStandards ? 3 : 5
  const fields: Fields = {}
  const scores = []
  for (const {rows} of (await office.read(who, `${path}/scores`)).groups)
    for (const row of rows) {
      const score = dice.chance(0.05) ? 'na' : String(highestScore - dice.between(0, 1))
      scores.push(score)
      Object.assign(fields, {[row.seen.name]: row.seen.value, [row.score.name]: score, [row.reason.name]: 'มีหลักฐาน'})
    }
  await office.post(who, `${path}/scores`, fields)
  return `ร้อยละ ${calculateQualityPercent(scores, highestScore)}`
}

const conclude = (office: SimulatedOffice, who: StoryActor, path: string, isExternal: boolean) =>
  office.fill(who, `${path}/conclusion`, {
    verdict,
    summary,
    completedOn: office.typedToday,
    ...buildRecommendationFields(office, isExternal),
  })

async function* reportToGovernor(
  office: SimulatedOffice,
  {path, phrases, scorers}: Assessment,
  name: string,
  notedOn: Day,
): StorySteps {
  let proposedOn = office.today
  let request = await office.propose('chiefAuditor', path)
  const plansWhenProposed = office.model.quality.plansMade
  yield notedOn
  // A self-assessment report lists the improvement plans for earlier recommendations. If those plans changed after the
  // report was submitted, its approval request must be updated before the governor can sign on screen.
  if (scorers && !office.worksOnPaper && office.model.quality.plansMade > plansWhenProposed) {
    office.model.matters.delete(request)
    request = await office.post('chiefAuditor', `${request}/update`)
    proposedOn = office.today
    office.note('report proposed again after a change')
  }
  await office.sign('governor', request, 'note')
  await office.file('chiefAuditor', `${path}/print`, phrases, scorers)
  office.expectText(`report of the ${name}`, 'chiefAuditor', `${path}/print`, phrases)
  office.expectText(
    `dates of the ${name}`,
    'chiefAuditor',
    `${request}/print`,
    [proposedOn, notedOn].map(formatPrintedDay),
  )
}

async function* assessYearly(office: SimulatedOffice, dice: StoryRandom, recordReport: RecordReport): StorySteps {
  const recordAssessment = trackYearlyDuty(office.model, 'internal-auditors/internal-assessment-yearly')
  for (let year = firstYear - 1; ; year++) {
    const isFounding = year < firstYear
    if (!isFounding) yield dayInFiscalYear(year, '06-01')
    const path = await office.post('auditor', assessments, {year: String(year), startsOn: office.typedToday})
    const percent = await scorePractices(office, dice, 'auditor', path)
    const scorers = [office.model.holder('auditor')]
    office.model.matters.set(path, {title: String(year), list: assessments, owners: () => ['chiefAuditor']})
    if (!isFounding) yield pickYearlyDutyDate(dice, year)
    const [oldest] = office.model.quality.listOpenOn(office.today)
    await conclude(office, 'chiefAuditor', path, false)
    recordAssessment(year, office.today)
    office.model.matters.delete(path)
    const recommendations = await trackRecommendations(office, false)
    const phrases = [verdict, percent, ...office.model.quality.listOpenOn(office.today).map(({text}) => text)]
    for (const [index, recommendation] of recommendations.entries())
      await (index === 0 && oldest
        ? markDuplicateRecommendation(office, recommendation, oldest)
        : planImprovement(office, recommendation))
    yield* reportToGovernor(
      office,
      {path, phrases, scorers},
      `self-assessment of ${year}`,
      isFounding ? office.today : workDayAfter(office.today, dice.between(1, 2)),
    )
    recordReport(year, office.today)
    office.note('self-assessment')
  }
}

const recordReceivedReport = (office: SimulatedOffice, completedOn: Day, fields: Fields) =>
  office.fill(
    'chiefAuditor',
    `${externalAssessmentsUrl}/received-report`,
    {
      assessorNames: departmentAssessor,
      completedOn: formatDateForInput(completedOn),
      verdict,
      coversAllStandards: 'yes',
      assessorsConfirmed: 'yes',
      ...fields,
    },
    {...sampleScanUpload, field: 'files'},
  )

/** Records an external assessment from a received report. The report's date is first mistyped and then corrected. */
async function* receiveReport(office: SimulatedOffice, completedOn: Day): StorySteps<Assessment> {
  yield completedOn
  const statedScore = '3.45 จาก 4'
  const path = await recordReceivedReport(office, addMonths(completedOn, -2), {
    statedScore,
    ...buildRecommendationFields(office, true),
  })
  await office.fill('chiefAuditor', `${path}/dates`, {completedOn: office.typedToday, reason: 'พิมพ์เดือนผิด'})
  office.note('external assessment from a received report')
  return {path, phrases: [departmentAssessor, verdict, statedScore]}
}

async function* hostAssessor(
  office: SimulatedOffice,
  dice: StoryRandom,
  completedOn: Day,
  name: string,
): StorySteps<Assessment> {
  yield addMonths(completedOn, -1)
  const path = await office.post(
    'chiefAuditor',
    externalAssessmentsUrl,
    externalAssessmentInput({year: String(fiscalYearOf(completedOn)), dueOn: formatDateForInput(completedOn)}),
  )
  const peer = {...office.model.holder('auditor'), name, officialId: ''}
  const accountName = await addAccount(office, peer)
  const entry = await office.post(
    'chiefAuditor',
    assessorsUrl,
    assessorInput({name: `นาย${name}`, declaredOn: office.typedToday}),
  )
  await office.post(
    'chiefAuditor',
    `${path}/assessors`,
    assessorAppointmentInput(idFromPath(entry), {
      accountName,
      fromDay: office.typedToday,
      toDay: formatDateForInput(addMonths(completedOn, 3)),
    }),
  )
  await office.fill('chiefAuditor', `${path}/start`, {startsOn: office.typedToday})
  const percent = await scorePractices(office, dice, peer, path)
  await office.press(peer, (await office.read(peer, path)).sendDraft)
  yield completedOn
  await office.post('chiefAuditor', `${path}/answers`)
  await conclude(office, peer, path, true)
  const [{end}] = (await office.read('chiefAuditor', `${path}/assessors`)).members
  await office.fill('chiefAuditor', end, {endedOn: office.typedToday, reason: 'ประเมินแล้วเสร็จ'})
  assert.equal((await (await office.client(peer)).get(path)).status, 403, 'the assessor still has access')
  office.note('external assessment scored in Mukda')
  return {path, phrases: [name, verdict, percent]}
}

/**
 * Simulates the five-yearly external assessments. They alternate between late and on time, and between scored in Mukda
 * and received as a report, so any two cycles cover each case.
 */
async function* assessExternally(office: SimulatedOffice, dice: StoryRandom, recordReport: RecordReport): StorySteps {
  const {model} = office
  let lastOn = dayInFiscalYear(firstYear - dice.between(3, 5), '05-20')
  await recordReceivedReport(office, lastOn, {reportedOn: formatDateForInput(workDayAfter(lastOn))})
  model.quality.externalDates.push(lastOn)
  office.figures.set('deadline of the external assessment', {
    read: async () => (await office.read('chiefAuditor', assessments)).cycle.dueOn,
    expected: () => buildExternalAssessmentDuty(lastOn).dueOn,
    isRunning: true,
  })
  const [lateTurn, peerTurn] = [dice.between(0, 1), dice.between(0, 1)]
  for (let cycle = 0; ; cycle++) {
    const duty = model.owe(buildExternalAssessmentDuty(lastOn))
    const isLate = cycle % 2 === lateTurn
    const completedOn = addMonths(duty.dueOn, isLate ? 1 : -1)
    const year = fiscalYearOf(completedOn)
    const assessment = yield* cycle % 2 === peerTurn
      ? hostAssessor(office, dice, completedOn, peerNames[Math.floor(cycle / 2)] ?? '')
      : receiveReport(office, completedOn)
    lastOn = completedOn
    duty.doneOn = completedOn
    model.quality.externalDates.push(completedOn)
    office.note(isLate ? 'external assessment late' : 'external assessment on time')
    const recommendations = await trackRecommendations(office, true)
    const plan = model.owe(buildImprovementPlanDuty(completedOn))
    yield* reportToGovernor(office, assessment, `external assessment of ${year}`, workDayAfter(completedOn))
    recordReport(year, office.today)
    const sentLetter = office.nextLetter()
    await office.fill('chiefAuditor', `${assessment.path}/sending`, {sentLetter, sentOn: office.typedToday})
    await office.file('chiefAuditor', `${assessment.path}/letter`, [sentLetter])
    office.expectText(
      `letter on the external assessment of ${year}`,
      'chiefAuditor',
      `${assessment.path}/letter`,
      assessment.phrases,
    )
    yield workDayAfter(completedOn, dice.pick([3, 7]))
    for (const recommendation of recommendations) await planImprovement(office, recommendation)
    model.quality.plansMade += 1
    plan.doneOn = office.today
  }
}

async function* changeStandards(office: SimulatedOffice, dice: StoryRandom): StorySteps {
  yield dayInFiscalYear(firstYear + dice.between(1, 4), '12-01')
  await office.fill('chiefAuditor', '/audit/quality/editions/global-2024', {usedFrom: office.typedToday})
  office.model.quality.usesGlobalStandards = true
  office.note('change to the standards of 2024')
}

/** Runs the sub-stories of quality assurance interleaved, always resuming the one with the earliest date. */
export const qualityStory: Story = async function* (office, dice) {
  const recordReport = trackYearlyDuty(office.model, 'internal-auditors/assessment-results-reported')
  const waiting = [assessExternally, assessYearly, followUpImprovements, changeStandards].map((part) => ({
    steps: part(office, dice, recordReport),
    day: office.today,
  }))
  for (let turn = waiting.shift(); turn; turn = waiting.shift()) {
    yield turn.day
    const next = await turn.steps.next()
    if (!next.done) waiting.push({...turn, day: next.value})
    waiting.sort((one, other) => one.day.localeCompare(other.day))
  }
}
