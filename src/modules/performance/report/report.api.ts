// The API operations that read a period's report and enter its results.
import {z} from 'zod'
import {can} from '#core'
import type {Problem} from '#lib'
import {type ApiRequest, formOperation, input, output, readOperation} from '#services/api'
import {rowField} from '#web'
import {rollUpMethods} from '../cascade/roll-up.ts'
import {toPoints} from '../decimal.ts'
import {
  indicatorFields,
  indicatorResult,
  period,
  presentIndicator,
  presentIndicatorResult,
  toFigure,
} from '../indicator/indicator.api.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import type {AgreementReportTable} from '../tables.ts'
import {calculateResultGridVersion, type ResultGridRow, resultGridPath} from './grid.ts'
import {listReadableResults, loadRequestedReport} from './report.read.ts'
import {loadResultGrid} from './report.store.ts'
import {
  agreementReportPath,
  calculatePeriodScore,
  getAgreementReportStatus,
  getReportProgress,
  type IndicatorProgress,
} from './report.ts'

const {text, date} = output

export const reportFields = {
  period,
  href: output.href,
  endsOn: date.describe('The last day of the period.'),
  state: z.enum(['draft', 'returned', 'sent', 'verified']).describe('How far the report has come.'),
  sentOn: date.nullable().describe('When it was submitted; else null.'),
  verifiedOn: date.nullable().describe('When HR verified it; else null.'),
  score: z
    .number()
    .nullable()
    .describe('The points as submitted, or else of the results so far; null without results.'),
}

export const presentReportSummary = (
  report: AgreementReportTable,
  progress: readonly IndicatorProgress[],
): z.output<z.ZodObject<typeof reportFields>> => ({
  period: report.period,
  href: agreementReportPath(report.agreementId, report.period),
  endsOn: report.endsOn,
  state: getAgreementReportStatus(report),
  sentOn: report.sentOn,
  verifiedOn: report.verifiedOn,
  score: toPoints(report.score ?? calculatePeriodScore(progress).score),
})

const answer = z
  .object({
    agreementId: output.id.describe('The agreement.'),
    ...reportFields,
    version: output.version
      .nullable()
      .describe('Send it with results, to get 409 if they have changed since; null for a reader who may not report.'),
    achievements: text.nullable().describe('What was achieved; null if it is not written.'),
    obstacles: text.nullable().describe('The obstacles; null if they are not written.'),
    plans: text.nullable().describe('The further plans; null if they are not written.'),
    indicators: z
      .array(z.object({...indicatorFields, result: indicatorResult.nullable().describe('Its result; null if none.')}))
      .describe('The indicators, which a submitted report keeps as they were then.'),
  })
  .meta({
    id: 'AgreementReport',
    description: 'Until it is submitted, only those who may report get its texts, results and score.',
  })

async function readReport({ctx, deps, ability}: ApiRequest): Promise<z.output<typeof answer>> {
  const {agreement, report} = await loadRequestedReport(ctx, deps)
  const results = await listReadableResults(deps.db, ability, agreement, [report])
  const progress = getReportProgress(report, await listAgreementIndicators(deps.db, agreement.id), results)
  const mayReport = can(ability, 'report', 'Agreement', agreement)
  const ifReadable = (written: string | null) => (mayReport || report.sentOn !== null ? written : null)
  const findCurrent = (id: string) => results.find((each) => each.indicatorId === id && each.period === report.period)
  return {
    agreementId: agreement.id,
    ...presentReportSummary(report, progress),
    version: mayReport ? calculateResultGridVersion(agreement.edition, report.period, results) : null,
    achievements: ifReadable(report.achievements),
    obstacles: ifReadable(report.obstacles),
    plans: ifReadable(report.plans),
    indicators: progress.map(({indicator, result}) => ({
      ...presentIndicator(indicator, report.period),
      result: result && presentIndicatorResult(result, findCurrent(indicator.id)),
    })),
  }
}

const sentResult = input.object({
  indicatorId: input.id,
  value: input.number.nullish().describe('Send 1 for yes and 0 for no. A result without a value needs a note.'),
  numerator: input.number.nullish().describe('For an indicator with a `fraction`, from which `value` is calculated.'),
  denominator: input.number.nullish(),
  rollUp: input
    .choice(rollUpMethods, 'agreement.rollUp')
    .nullish()
    .describe('Takes the value from the lower agreements’ results, in the agreed way.'),
  notDue: input.boolean.nullish().describe('The result is not due yet in this period.'),
  note: input.text(8000).nullish(),
})

type SentResult = z.output<typeof sentResult>

const yesOrNo = new Map([
  [1, 'yes'],
  [0, 'no'],
])

/**
 * Converts a result to the cells of its row. The form takes a value in one of three ways: typed, as a fraction, or
 * from the lower agreements. It leaves the cells of the other two empty, so they change when the way changes.
 */
function toCells({indicator, result}: ResultGridRow, {indicatorId: _, ...sent}: SentResult) {
  const {value, numerator, denominator, rollUp} = sent
  const isCalculated = Boolean(rollUp) || typeof numerator === 'number' || typeof denominator === 'number'
  const isUncalculated = !isCalculated && (numerator === null || denominator === null || rollUp === null)
  const cells = {
    ...(isCalculated && {value: null}),
    ...(rollUp && {numerator: null, denominator: null}),
    ...(isUncalculated && {value: toFigure(result?.value ?? null)}),
    ...(value === null && !isCalculated && {numerator: null, denominator: null, rollUp: null}),
    ...sent,
  }
  const yes = indicator.direction === 'yes-no' && typeof cells.value === 'number' && yesOrNo.get(cells.value)
  return Object.entries(yes ? {...cells, value: yes} : cells).map(([name, cell]) => [
    rowField(name, indicator.id),
    cell,
  ])
}

async function loadRowsById({ctx, deps}: ApiRequest) {
  const {agreement, report} = await loadRequestedReport(ctx, deps)
  const {rows} = await loadResultGrid(deps.db, agreement, report.period)
  return new Map(rows.map((row) => [row.indicator.id, row]))
}

const params = {period: /^\d{1,2}$/}

export const reportOperations = [
  readOperation({
    path: agreementReportPath(':id', ':period'),
    summary: 'The report on a period of an agreement',
    params,
    answer,
    read: readReport,
  }),
  formOperation({
    path: resultGridPath(':id', ':period'),
    summary: 'Enter the results of a period’s indicators',
    params,
    body: {results: input.list(sentResult, 200).describe('An indicator that is not listed keeps its result.')},
    answer,
    async toForm({results = []}, request) {
      const rows = await loadRowsById(request)
      const cells = results.flatMap((sent) => {
        const row = rows.get(sent.indicatorId)
        return row ? toCells(row, sent) : []
      })
      return {indicators: results.map(({indicatorId}) => indicatorId).join() || 'none', ...Object.fromEntries(cells)}
    },
    async check({results = []}, request) {
      const rows = await loadRowsById(request)
      return results.flatMap(({indicatorId}, index): Problem[] => {
        const field = `results.${index}.indicatorId`
        if (!rows.has(indicatorId)) return [{field, message: {key: 'agreement.problem.notInAgreement'}}]
        const isRepeated = results.findIndex((each) => each.indicatorId === indicatorId) < index
        return isRepeated ? [{field, message: {key: 'agreement.problem.listedTwice'}}] : []
      })
    },
    nameField(formField, {results = []}) {
      const [name, id] = formField.split('-')
      const index = results.findIndex(({indicatorId}) => indicatorId === id)
      return index < 0 ? formField : `results.${index}.${name}`
    },
    present: readReport,
  }),
]
