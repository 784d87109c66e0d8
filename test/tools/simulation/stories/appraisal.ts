// Simulates a half-year's performance appraisal. Every official gets an appraisal form. One form is scored on screen,
// and the other scores are imported as if from paper forms.
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import {appraisalIndicatorInput, uniformLevelsInput} from '../../../support/modules/performance/appraisals.ts'
import type {StoryRandom} from '../dice.ts'
import {addDays, addMonths, type Day, fiscalYearOf} from '../model/days.ts'
import {isSalarySetByProvince, modelDutyBuilders} from '../model/law.ts'
import {isServingOn, type Person} from '../model/records.ts'
import {buildCsvUpload, listOptionValues, type SimulatedOffice, type StorySteps, workDayAfter} from '../office.ts'
import {getPersonnelFileEditorPost} from './staff.ts'

export type ScoresByPerson = Map<Person, number>

/**
 * Draws random appraisal scores for the officials in the province's salary round who were serving on 1 March or 1
 * September.
 */
export function generateAppraisalScores(
  {model}: SimulatedOffice,
  dice: StoryRandom,
  increaseFrom: Day,
): ScoresByPerson {
  const people = model.people.filter(
    (person) => isSalarySetByProvince(person) && isServingOn(person, addMonths(increaseFrom, -1)),
  )
  return new Map(people.map((person) => [person, dice.pick([59, 60, 69, 70, 79, 80, 85, 89, 90, 97])]))
}

export const buildScoreUploads = (scores: ScoresByPerson) =>
  [...Map.groupBy(scores, ([person]) => getPersonnelFileEditorPost(person))].map(([clerk, rows]) => ({
    clerk,
    file: buildCsvUpload(['ชื่อ-สกุล,คะแนนรวม', ...rows.map(([{name}, score]) => `${name},${score}`)]),
  }))

const announcementNumber = (office: SimulatedOffice) => `${office.nextNumber()}/${office.typedToday.slice(-4)}`

async function announce(office: SimulatedOffice, startsOn: Day): Promise<string> {
  const fiscalYear = String(fiscalYearOf(startsOn))
  const isFirst = startsOn.endsWith('10-01')
  if (isFirst) await office.post('hr', '/appraisal/rounds', {fiscalYear, unitId: office.unitIds.province})
  const round = (await office.read('hr', `/appraisal?year=${fiscalYear}`)).items[isFirst ? 0 : 1].href
  return announceAppraisalRound(office, round, fiscalYear)
}

/**
 * Has the round's criteria signed and published, and creates everyone's appraisal form.
 * @returns The round's path.
 */
export async function announceAppraisalRound(
  office: SimulatedOffice,
  round: string,
  fiscalYear: string,
): Promise<string> {
  await office.sign('governor', await office.propose('hr', round))
  await office.fill('hr', `${round}/announcement`, {
    announcedOn: office.typedToday,
    announcementNumber: announcementNumber(office),
  })
  await office.file('hr', `${round}/print`, [fiscalYear, office.model.holder('governor').name])
  await office.post('hr', `${round}/forms`)
  await office.program.jobs()
  return round
}

async function formOf({db}: SimulatedOffice, round: string, {officialId}: Person) {
  const rows = await db
    .selectFrom('appraisalShare')
    .innerJoin('appraisal', 'appraisal.id', 'appraisalId')
    .select(['appraisalShare.id', 'appraisalShare.state', 'appraisalId'])
    .where('appraisal.roundId', '=', idFromPath(round))
    .where('appraisal.officialId', '=', officialId)
    .execute()
  const form = `/appraisals/${rows[0]?.appraisalId}`
  return {form, shares: rows.map(({id, state}) => ({href: `${form}/shares/${id}`, isAgreed: state !== 'agreeing'}))}
}

export async function* playAppraisalRound(
  office: SimulatedOffice,
  dice: StoryRandom,
  increaseFrom: Day,
): StorySteps<ScoresByPerson> {
  const {model} = office
  const startsOn = addMonths(increaseFrom, -6)
  yield workDayAfter(startsOn)
  const duty = model.owe(modelDutyBuilders.appraisal(addDays(increaseFrom, -1)))
  const round = await announce(office, startsOn)
  const accountant = model.holder('accountant')
  const {form, shares} = await formOf(office, round, accountant)
  const ofOfficer = (await formOf(office, round, model.holder('officer'))).form
  const list = '/appraisals/to-assess'
  model.matters.set(round, {title: '', list: '/appraisal', owners: () => ['hr']})
  model.matters.set(ofOfficer, {title: model.holder('officer').name, list, owners: () => ['chief']})
  model.matters.set(form, {title: accountant.name, list, owners: () => ['treasuryHead']})
  const agree = (share: string) =>
    office.fill('treasuryHead', `${share}/indicators`, {...appraisalIndicatorInput, agreed: 'yes'})
  for (const {href} of shares) await agree(href)
  model.pagesOfPost.push({post: 'treasuryHead', href: form}, {post: 'chief', href: ofOfficer})

  yield workDayAfter(increaseFrom, dice.chance(0.15) ? 7 : 2)
  const level = dice.between(3, 5)
  // Score each segment of the appraisal. The appraisal period is split into several segments if the unit's head changed
  // during the round.
  for (const {href, isAgreed} of (await formOf(office, round, accountant)).shares) {
    if (!isAgreed) await agree(href)
    await office.fill('treasuryHead', `${href}/scores`, uniformLevelsInput(String(level)))
  }
  await office.fill('governor', `${form}/review`, {agrees: 'yes'})
  const scores = generateAppraisalScores(office, dice, increaseFrom)
  scores.delete(accountant)
  for (const {clerk, file} of buildScoreUploads(scores)) {
    const preview = await office.post(clerk, `${round}/paper-scores`, {}, file)
    await office.recordPaper(clerk, preview, 'governor')
  }
  const [committeeId = ''] = listOptionValues(
    (await office.read('hr', `${round}/screening`)).form.fields.committeeId,
  ).filter(Boolean)
  await office.fill('hr', `${round}/screening`, {committeeId})
  await office.post('hr', `${round}/results`)
  await office.program.jobs()
  await office.fill('hr', `${round}/honours`, {publishedOn: office.typedToday, number: announcementNumber(office)})
  duty.doneOn = office.today
  for (const href of [round, form, ofOfficer]) model.matters.delete(href)
  for (const person of [accountant, ...scores.keys()])
    model.appraised.getOrInsert(fiscalYearOf(startsOn), new Set()).add(person)
  office.note('appraisal round')
  return scores.set(accountant, level * 20)
}
