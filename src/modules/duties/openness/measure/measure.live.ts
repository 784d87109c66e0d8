// Generates public disclosure pages from the current records, for the anti-corruption plan, the integrity plan and the
// reports on both.
import type {GeneratedReportBlock, GeneratedReportContext, YearlyReportGenerator} from '#services/live-pages'
import {formatBaht, formatDay} from '#thai'
import {
  findItaResult,
  formatItaScore,
  type IntegrityMeasure,
  itaScoreParts,
  listIntegrityMeasures,
  type MeasurePlanType,
} from './measure.ts'

const listPlanMeasures = async ({db, provinceId, fiscalYear}: GeneratedReportContext, plan: MeasurePlanType) =>
  (await listIntegrityMeasures(db, provinceId, fiscalYear)).filter((measure) => measure.plan === plan)

const total = (rows: IntegrityMeasure[], of: 'budget' | 'spent') => rows.reduce((sum, row) => sum + (row[of] ?? 0), 0)
const formatShortDate = (day: string) => formatDay(day, 'th', 'short')

async function buildPlanBlocks(
  context: GeneratedReportContext,
  plan: MeasurePlanType,
): Promise<GeneratedReportBlock[] | null> {
  const rows = await listPlanMeasures(context, plan)
  const {t} = context
  if (rows.length === 0) return null
  return [
    {
      text: t('measure.live.plan', {count: rows.length, budget: total(rows, 'budget')}),
      table: {
        head: ['title', 'goal', 'owner', 'dueOn', 'budget'].map((name) => t(`measure.field.${name}`)),
        rows: rows.map(({title, goal, owner, dueOn, budget}) => [
          title,
          goal,
          owner,
          formatShortDate(dueOn),
          formatBaht(budget),
        ]),
      },
    },
  ]
}

/**
 * Creates the live page that reports on a plan. It is empty until one measure has a result, and then lists all
 * measures.
 */
const createReportPage =
  (plan: MeasurePlanType): YearlyReportGenerator =>
  async (context) => {
    const rows = await listPlanMeasures(context, plan)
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
            doneOn ? formatShortDate(doneOn) : t('measure.state.open'),
            spent === null ? '-' : formatBaht(spent),
          ]),
        },
      },
    ]
  }

export const antiCorruptionPlanPage: YearlyReportGenerator = (context) => buildPlanBlocks(context, 'anti-corruption')
export const antiCorruptionReportPage = createReportPage('anti-corruption')
export const integrityReportPage = createReportPage('integrity')

export const integrityPlanPage: YearlyReportGenerator = async (context) => {
  const {db, provinceId, fiscalYear, t} = context
  const plan = await buildPlanBlocks(context, 'integrity')
  const result = await findItaResult(db, provinceId, fiscalYear - 1)
  if (!plan || !result) return plan
  return [
    {
      heading: t('measure.resultOf', {year: result.fiscalYear}),
      table: {
        head: [t('measure.live.part'), t('measure.live.points')],
        rows: itaScoreParts.map((part) => [t(`measure.field.${part}`), formatItaScore(result[part])]),
      },
    },
    ...(result.analysis ? [{heading: t('measure.field.analysis'), text: result.analysis}] : []),
    {heading: t('measure.plan.integrity'), ...plan[0]},
  ]
}
