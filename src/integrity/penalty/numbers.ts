// The numbers of the law that orders and their forms name.
import {numbersInForce} from '../../compliance/index.ts'
import type {Day} from '../../platform/thai/day.ts'
import type {At} from '../step/step.ts'

export async function numbersOn({parts, db}: Pick<At, 'parts' | 'db'>, day: Day) {
  const inForce = await numbersInForce(parts, db)
  const of = (rule: string) => (name: string) => {
    const number = inForce({rule, name}, day)
    if (number === null) throw new Error(`no number ${name} in ${rule}`)
    return number
  }
  const [cut, appeal] = [of('civil-service/salary-cut-arithmetic'), of('civil-service/appeal-clock')]
  const [least, most] = [cut('leastCutMonths'), cut('mostCutMonths')]
  return {
    percents: {
      ตัดเงินเดือน: [cut('lowCutPercent'), cut('highCutPercent')],
      ลดเงินเดือน: [cut('lowReductionPercent'), cut('highReductionPercent')],
    },
    months: Array.from({length: most - least + 1}, (_, at) => least + at),
    /** In satang. */
    step: cut('roundingBaht') * 100,
    appeal: appeal('appealDays'),
    extensions: appeal('mostExtensions'),
    supremeCourt: appeal('courtDays'),
    court: of('anti-corruption/finding-acted-on')('courtDays'),
    afterLeaving: of('civil-service/penalty-after-leaving')('years'),
    anew: of('civil-service/proceedings-anew')('years'),
    grievance: of('civil-service/grievance-in-30-days')('days'),
  }
}

export type Numbers = Awaited<ReturnType<typeof numbersOn>>
