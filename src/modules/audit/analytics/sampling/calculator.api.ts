// The API operations that calculate a sample size and an upper error limit.
import {z} from 'zod'
import {type ApiRequest, input, readOperation} from '#services/api'
import {type Fields, parseFields} from '#web'
import {
  assertMayUseCalculators,
  boundCalculator,
  type Calculator,
  calculatorsPath,
  sizeCalculator,
} from './calculator.ts'
import {maxSampleSize, samplingMeasures} from './statistics.ts'

/** Passes the query through the calculator's own fields, so that a program gets the checks of the page. */
const calculateWith =
  <F extends Fields, Figures>({fields, check, calculate}: Calculator<F, Figures>) =>
  ({ability, query, t}: ApiRequest): Figures => {
    assertMayUseCalculators(ability)
    const typed = Object.fromEntries(Object.entries(query).map(([name, value]) => [name, String(value)]))
    return calculate(parseFields(fields, typed, check), t).figures
  }

const common = {
  method: input.choice(samplingMeasures, 'sampling.measure').describe('Whether failures or amounts are estimated.'),
  confidence: input.number.describe('The confidence level, in per cent.'),
  population: input.integer(1, 1_000_000_000).optional().describe('For `attribute`: the number of all items.'),
}

export const calculatorOperations = [
  readOperation({
    path: `${calculatorsPath}/size`,
    summary: 'Calculate a sample size',
    query: {
      ...common,
      tolerable: input.number.describe('The tolerable error, in per cent.'),
      expected: input.number.optional().describe('The expected error, in per cent.'),
      expectedDeviations: input
        .integer(0, maxSampleSize)
        .optional()
        .describe('The expected failures, in place of `expected`.'),
    },
    answer: z.object({n: z.int().describe('The number of items to examine.')}),
    read: calculateWith(sizeCalculator),
  }),
  readOperation({
    path: `${calculatorsPath}/bound`,
    summary: 'Calculate the upper error limit of a tested sample',
    query: {
      ...common,
      n: input.integer(1, 100_000).describe('The number of items examined.'),
      deviations: input.integer(0, 100_000).optional().describe('For `attribute`: the number of items that failed.'),
      taints: input
        .text(12_000)
        .optional()
        .describe('For `monetary`: each overstatement divided by its book amount, separated by commas.'),
      distribution: input
        .choice(['binomial', 'poisson'], 'sampling.distribution')
        .optional()
        .describe('For `monetary`. The default is `binomial`.'),
    },
    answer: z.object({
      upperPercent: z.number().describe('The upper error limit, in per cent.'),
      projectedPercent: z.number().describe('The projected error, in per cent.'),
      upperItems: z.int().nullable().describe('The limit as a number of items; null without `population`.'),
    }),
    read: calculateWith(boundCalculator),
  }),
]
