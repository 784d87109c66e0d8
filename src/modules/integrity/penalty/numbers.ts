// The legal percentages and time limits that penalty orders and their forms state.

import type {Day} from '#thai'
import {lawOf} from '../law.ts'
import type {At} from '../step/step.ts'

export async function numbersOn(at: Pick<At, 'deps' | 'db'>, day: Day) {
  const law = await lawOf(at)
  const least = law('leastCutMonths', day)
  const most = law('mostCutMonths', day)
  return {
    percents: {
      ตัดเงินเดือน: [law('lowCutPercent', day), law('highCutPercent', day)],
      ลดเงินเดือน: [law('lowReductionPercent', day), law('highReductionPercent', day)],
    },
    months: Array.from({length: most - least + 1}, (_, place) => least + place),
    /** The unit to which a salary deduction or reduction is rounded, in satang. */
    step: law('roundingBaht', day) * 100,
    appeal: law('appealDays', day),
    grievance: law('grievanceDays', day),
    extensions: law('mostAppealExtensions', day),
    supremeCourt: law('courtDays', day),
    court: law('findingCourtDays', day),
  }
}

export type Numbers = Awaited<ReturnType<typeof numbersOn>>
