// The legal percentages and time limits that penalty orders and their forms state.

import type {Day} from '#thai'
import {loadDisciplineLaw} from '../law.ts'
import type {DocketStepContext} from '../step/step.ts'

export async function loadPenaltyParameters(at: Pick<DocketStepContext, 'deps' | 'db'>, day: Day) {
  const law = await loadDisciplineLaw(at)
  const minMonths = law('leastCutMonths', day)
  const maxMonths = law('mostCutMonths', day)
  return {
    percents: {
      ตัดเงินเดือน: [law('lowCutPercent', day), law('highCutPercent', day)],
      ลดเงินเดือน: [law('lowReductionPercent', day), law('highReductionPercent', day)],
    },
    months: Array.from({length: maxMonths - minMonths + 1}, (_, place) => minMonths + place),
    /** The unit to which a salary deduction or reduction is rounded, in satang. */
    step: law('roundingBaht', day) * 100,
    appeal: law('appealDays', day),
    grievance: law('grievanceDays', day),
    extensions: law('mostAppealExtensions', day),
    supremeCourt: law('courtDays', day),
    court: law('findingCourtDays', day),
  }
}

export type PenaltyParameters = Awaited<ReturnType<typeof loadPenaltyParameters>>
