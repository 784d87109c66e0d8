// Simulates how the recommendations of quality assessments are planned, followed up, marked as duplicates and closed.
// None may be lost.
import assert from 'node:assert/strict'
import {idFromPath} from '../../../support/modules/audit/audit-plans.ts'
import type {StoryRandom} from '../dice.ts'
import {addMonths, dayInFiscalYear, formatDateForInput} from '../model/days.ts'
import type {Recommendation} from '../model/quality.ts'
import {type Fields, firstYear, type SimulatedOffice, type StorySteps, workDayAfter} from '../office.ts'

const list = '/audit/quality/improvements'
type Row = {href: string; remedy: string}

const recommendationTexts = ({today}: SimulatedOffice, isExternal: boolean) =>
  ['งดเป็นเจ้าหน้าที่พัสดุ', 'รายงานตรงต่อผู้ว่าราชการจังหวัด'].map(
    (text) => `${text} ตามผลประเมิน${isExternal ? 'ภายนอก' : 'ตนเอง'} ${formatDateForInput(today)}`,
  )

/** Builds the form fields for an assessment's two recommendations. All recommendations refer to the same practice. */
export const buildRecommendationFields = (office: SimulatedOffice, isExternal: boolean): Fields =>
  Object.fromEntries(
    recommendationTexts(office, isExternal).flatMap((text, index) => [
      [`recommendation-${index + 1}`, text],
      [`practice-${index + 1}`, office.model.quality.usesGlobalStandards ? '7.1' : '1110.1'],
    ]),
  )

/** Adds the recommendations of an assessment that was concluded today to the model. */
export async function trackRecommendations(office: SimulatedOffice, isExternal: boolean): Promise<Recommendation[]> {
  const rows = await office.items<Row>('chiefAuditor', list)
  return recommendationTexts(office, isExternal).map((text) => {
    const href = rows.find(({remedy}) => remedy === text)?.href
    assert(href, `the recommendation ${text} is not listed`)
    const recommendation = {href, text, isExternal, madeOn: office.today}
    office.model.quality.recommendations.push(recommendation)
    if (isExternal) office.model.matters.set(href, {title: text, list, owners: () => ['chiefAuditor']})
    return recommendation
  })
}

export const planImprovement = (office: SimulatedOffice, {href}: Recommendation) =>
  office.fill('chiefAuditor', `${href}/plan`, {
    ownerId: office.model.holder('auditor').officialId,
    dueOn: formatDateForInput(addMonths(office.today, 9)),
    plannedOn: office.typedToday,
  })

export async function markDuplicateRecommendation(
  office: SimulatedOffice,
  duplicate: Recommendation,
  original: Recommendation,
): Promise<void> {
  await office.fill('chiefAuditor', `${duplicate.href}/sameness`, {
    sameAsId: idFromPath(original.href),
    onDay: office.typedToday,
    words: 'เป็นเรื่องเดียวกัน',
  })
  duplicate.linkedOn = office.today
  office.note('recommendation stated to be the same')
}

function registerFigures(office: SimulatedOffice) {
  const {quality} = office.model
  const expectedLists = {
    standing: () => quality.listOpenOn(office.today),
    closed: () => quality.recommendations.filter(({closedOn}) => closedOn),
  }
  for (const [name, listExpected] of Object.entries(expectedLists))
    office.figures.set(`${name} recommendations`, {
      read: async () =>
        (await office.items<Row>('chiefAuditor', `${list}?show=${name}`)).map(({remedy}) => remedy).sort(),
      expected: () =>
        listExpected()
          .map(({text}) => text)
          .sort(),
      isRunning: true,
    })
}

export async function* followUpImprovements(office: SimulatedOffice, dice: StoryRandom): StorySteps {
  registerFigures(office)
  for (let year = firstYear; ; year++) {
    yield dayInFiscalYear(year, '03-01')
    const open = office.model.quality.listOpenOn(office.today)
    const done = open.filter(() => dice.chance(0.7))
    for (const recommendation of open) {
      // Plan the improvement again before following it up, because the person responsible for it may have left.
      await planImprovement(office, recommendation)
      await office.fill('auditor', `${recommendation.href}/follow-ups/new`, {
        outcome: done.includes(recommendation) ? 'done' : 'progress',
        onDay: office.typedToday,
        words: 'เสนอแก้ไขคำสั่งแล้ว',
      })
    }
    yield workDayAfter(office.today)
    for (const recommendation of done) {
      const outcome = dice.chance(0.8) ? 'closed' : 'not-done'
      await office.fill('chiefAuditor', `${recommendation.href}/verification`, {
        outcome,
        onDay: office.typedToday,
        words: 'ตรวจคำสั่งแล้ว',
      })
      if (outcome !== 'closed') continue
      recommendation.closedOn = office.today
      office.model.matters.delete(recommendation.href)
      office.note('closed recommendation')
    }
  }
}
