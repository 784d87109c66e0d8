// The live pages for the anti-corruption plan, the integrity plan, and their reports.
import type {Block, LivePage, LivePageRequest} from '#services/live-pages'
import {formatBaht, formatDay} from '#thai'
import {type Measure, measuresOf, type Plan, points, resultOf, resultParts} from './measure.ts'

const ofPlan = async ({db, provinceId, fiscalYear}: LivePageRequest, plan: Plan) =>
  (await measuresOf(db, provinceId, fiscalYear)).filter((measure) => measure.plan === plan)

const total = (rows: Measure[], of: 'budget' | 'spent') => rows.reduce((sum, row) => sum + (row[of] ?? 0), 0)
const short = (day: string) => formatDay(day, 'th', 'short')

async function planOf(context: LivePageRequest, plan: Plan): Promise<Block[] | null> {
  const rows = await ofPlan(context, plan)
  const {t} = context
  if (rows.length === 0) return null
  return [
    {
      text: t('measure.live.plan', {count: rows.length, budget: total(rows, 'budget')}),
      table: {
        head: ['title', 'goal', 'owner', 'dueOn', 'budget'].map((name) => t(`measure.field.${name}`)),
        rows: rows.map(({title, goal, owner, dueOn, budget}) => [title, goal, owner, short(dueOn), formatBaht(budget)]),
      },
    },
  ]
}

/**
 * Creates the live page that reports on a plan. It is empty until one measure has a result, and then lists all
 * measures.
 */
const reportOf =
  (plan: Plan): LivePage =>
  async (context) => {
    const rows = await ofPlan(context, plan)
    const {t} = context
    if (rows.every(({result}) => result === null)) return null
    const done = rows.filter(({doneOn}) => doneOn !== null).length
    const budget = total(rows, 'budget')
    const spent = total(rows, 'spent')
    return [
      {
        text: t('measure.live.report', {count: rows.length, done, budget, spent}),
        table: {
          head: ['title', 'owner', 'result', 'doneOn', 'spent'].map((name) => t(`measure.field.${name}`)),
          rows: rows.map(({title, owner, result, doneOn, spent}) => [
            title,
            owner,
            result ?? t('measure.live.noResult'),
            doneOn ? short(doneOn) : t('measure.state.open'),
            spent === null ? '-' : formatBaht(spent),
          ]),
        },
      },
    ]
  }

export const antiCorruptionPlan: LivePage = (context) => planOf(context, 'anti-corruption')
export const antiCorruptionReport = reportOf('anti-corruption')
export const integrityReport = reportOf('integrity')

export const integrityMeasures: LivePage = async (context) => {
  const {db, provinceId, fiscalYear, t} = context
  const plan = await planOf(context, 'integrity')
  const result = await resultOf(db, provinceId, fiscalYear - 1)
  if (!plan || !result) return plan
  return [
    {
      heading: t('measure.resultOf', {year: result.fiscalYear}),
      table: {
        head: [t('measure.live.part'), t('measure.live.points')],
        rows: resultParts.map((part) => [t(`measure.field.${part}`), points(result[part])]),
      },
    },
    ...(result.analysis ? [{heading: t('measure.field.analysis'), text: result.analysis}] : []),
    {heading: t('measure.plan.integrity'), ...plan[0]},
  ]
}
