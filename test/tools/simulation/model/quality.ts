// The five-year cycle of external assessments, and the recommendations of all assessments.
import {addDays, addMonths, type Day, formatPrintedDay} from './days.ts'
import type {ExpectedLegalDuty} from './records.ts'

export type Recommendation = {
  href: string
  /** The recommendation's wording. It is unique, so the simulation can use it to find the recommendation in a list. */
  text: string
  isExternal: boolean
  madeOn: Day
  closedOn?: Day
  /** The date on which the chief auditor linked the recommendation to another as its duplicate. */
  linkedOn?: Day
}

export const buildExternalAssessmentDuty = (lastOn: Day): ExpectedLegalDuty => ({
  rule: 'comptroller-general/external-assessment-every-five-years',
  dueOn: addMonths(lastOn, 60),
})

/** Builds the duty to make an improvement plan after an assessment. The 60 days are Mukda's default setting. */
export const buildImprovementPlanDuty = (completedOn: Day): ExpectedLegalDuty => ({
  rule: 'internal-auditors/improvement-plan-after-assessment',
  dueOn: addDays(completedOn, 60),
})

/** Calculates the percentage of the highest possible total. A practice that does not apply is left out. */
export function calculateQualityPercent(scores: string[], highestScore: number): string {
  const points = scores.filter((score) => score !== 'na').map(Number)
  const total = points.reduce((sum, each) => sum + each, 0)
  return (Math.round((total * 1000) / (points.length * highestScore)) / 10).toFixed(1)
}

export class QualityRecords {
  /** The dates on which external assessments were completed, oldest first. */
  externalDates: Day[] = []
  recommendations: Recommendation[] = []
  usesGlobalStandards = false
  /** How many plans were made for the recommendations of external assessments. */
  plansMade = 0

  listOpenOn(day: Day): Recommendation[] {
    return this.recommendations.filter(
      ({madeOn, closedOn, linkedOn}) => madeOn <= day && ![closedOn, linkedOn].some((end) => end && end <= day),
    )
  }

  /** Returns the phrases that a document must contain to describe the external assessment cycle on a date. */
  describeCycle(day: Day): string[] {
    const lastOn = this.externalDates.findLast((each) => each <= day)
    if (!lastOn) return ['ไม่มีบันทึกการประเมินจากภายนอก']
    const open = this.listOpenOn(day)
    const external = open.filter(({isExternal}) => isExternal).length
    return [
      formatPrintedDay(lastOn),
      formatPrintedDay(buildExternalAssessmentDuty(lastOn).dueOn),
      `ภายนอก ${external} ข้อ และจากการประเมินตนเอง ${open.length - external} ข้อ`,
    ]
  }
}
