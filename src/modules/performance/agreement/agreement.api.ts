// The API operations that read performance agreements and their scores.
import {z} from 'zod'
import {orNotFound, pluckIds} from '#lib'
import {type ApiRequest, input, listOperation, openDeclaredList, output, readOperation} from '#services/api'
import {fiscalYearOf} from '#thai'
import {loadOfficeAgreementScores} from '../dashboard/province-scores.ts'
import {type ScoredAgreement, scoreAgreements} from '../dashboard/scoring.ts'
import {loadAgreementScoringData} from '../dashboard/year.store.ts'
import {dashboardPath, loadAgreementYearContext} from '../dashboard/year-context.ts'
import {toPoints} from '../decimal.ts'
import {agreementFrameworks, agreementLevels, frameworkName, scoringScales} from '../framework/framework.ts'
import {
  indicatorFields,
  indicatorResult,
  period,
  presentIndicator,
  presentIndicatorResult,
} from '../indicator/indicator.api.ts'
import {listAgreementIndicators} from '../indicator/indicator.store.ts'
import {isIndicatorDropped} from '../indicator/indicator.ts'
import {presentReportSummary, reportFields} from '../report/report.api.ts'
import {listReadableResults} from '../report/report.read.ts'
import {listAgreementReports} from '../report/report.store.ts'
import {getReportProgress} from '../report/report.ts'
import {buildPendingReportsList} from '../report/waiting.ts'
import {agreementList} from './agreement.list.ts'
import {type AgreementWithUnitName, findVisibleAgreement} from './agreement.store.ts'
import {agreementPath, agreementsPath, agreementTitle, isAgreementInForce} from './agreement.ts'
import {agreementFilterStates} from './agreements.page.ts'
import {loadOutstandingWork} from './outstanding-work.ts'

const {text, href} = output

const state = z.enum(agreementFilterStates).describe('`half-signed` lacks only the signature of a party outside Mukda.')

const summaryFields = {
  id: output.id,
  href,
  framework: text.describe('The scheme that it is made under, as the parameter `framework` takes it.'),
  level: z.enum(agreementLevels).describe('Whose agreement it is.'),
  unitId: output.id.describe('The unit.'),
  state,
  scale: z.enum(scoringScales).describe('The points of the levels.'),
  score: z.number().nullable().describe('The signed final points, or else those of the submitted results; else null.'),
  scorePeriod: period.nullable().describe('The period that the score comes from; null if it comes from none.'),
  isScoreFinal: z.boolean().describe('The score is that of the signed score sheet of the year.'),
  isScoreOutdated: z.boolean().describe('The results of lower agreements have changed since the report took them.'),
}

const presentSummary = (
  {id, framework, level, unitId, state, scale}: ScoredAgreement['agreement'],
  scored: ScoredAgreement | undefined,
): z.output<z.ZodObject<typeof summaryFields>> => ({
  ...{id, href: agreementPath(id), framework, level, unitId, state, scale},
  score: toPoints(scored?.score ?? null),
  scorePeriod: scored?.scorePeriod ?? null,
  isScoreFinal: Boolean(scored?.final),
  isScoreOutdated: Boolean(scored?.outdated),
})

const agreementFields = {
  ...summaryFields,
  name: text.describe('The unit or the official that makes it.'),
  fiscalYear: output.year.describe('The fiscal year.'),
  unit: text.describe('The name of the unit in that year.'),
  officialId: output.id.nullable().describe('The official who makes it; null if a head makes it for the unit.'),
  signedOn: output.date.nullable().describe('When both parties had signed it; else null.'),
}

const item = z.object(agreementFields).meta({id: 'AgreementItem'})

const presentAgreement = (row: AgreementWithUnitName, scored: readonly ScoredAgreement[]): z.output<typeof item> => ({
  ...presentSummary(
    row,
    scored.find(({agreement}) => agreement.id === row.id),
  ),
  name: row.officialId === null ? row.unitName : row.makerName,
  fiscalYear: row.fiscalYear,
  unit: row.unitName,
  officialId: row.officialId,
  signedOn: row.signedOn,
})

const loadScores = async ({deps, ability, today}: ApiRequest, rows: readonly {id: string}[]) =>
  rows.length > 0 ? scoreAgreements(await loadAgreementScoringData(deps.db, ability, {ids: pluckIds(rows)}), today) : []

const openWorkFields = {
  agreementId: output.id.describe('The agreement.'),
  label: text.describe('The title of the agreement.'),
  note: text.describe('What is open, in words.'),
  href,
}

/** Builds the schema of a card of open work, which a page shows in two parts. */
const describeOpenWork = <Row extends z.ZodType>(row: Row) =>
  z.object({
    title: text.describe('Its heading.'),
    rows: z.array(row).describe('The first rows.'),
    more: z.array(row).describe('The further rows.'),
    isCut: z.boolean().describe('The list has reached its limit, so rows may be missing.'),
  })

const presentOpenWork = <Row, Presented>(
  card: {title: string; rows: Row[]; more: Row[]; isCut: boolean} | null,
  presentRow: (row: Row) => Presented,
) => card && {title: card.title, rows: card.rows.map(presentRow), more: card.more.map(presentRow), isCut: card.isCut}

const waitingReports = describeOpenWork(
  z
    .object({
      ...openWorkFields,
      period,
      reason: z.enum(['outdated', 'unverified', 'overdue']).describe('Why the report is listed.'),
    })
    .meta({id: 'WaitingReport'}),
).nullable()

const presentWaitingReports = (card: Awaited<ReturnType<typeof buildPendingReportsList>>) =>
  presentOpenWork(card, ({agreementId, label, note, href, period, reason}) => ({
    ...{agreementId, label, note, href, period, reason},
  }))

const year = input.year.optional().describe('The fiscal year; by default the current one.')

const frameworks = agreementFrameworks.map(({framework}) => framework)

const query = {
  year,
  q: input.text(100).optional().describe('Words to look for in the name of the unit or official.'),
  framework: input.choice(frameworks).optional().describe('The scheme.'),
  state: input
    .choice(agreementFilterStates, 'agreement.state')
    .optional()
    .describe('Without it, cancelled agreements are left out.'),
  after: input.id.optional().describe('Where the page begins. Do not make it: follow `next`.'),
}

async function openAgreementList(request: ApiRequest<typeof query>) {
  const {deps, today} = request
  const list = await openDeclaredList(agreementList, request)
  const {year: fiscalYear = fiscalYearOf(today), ...others} = request.query
  const showsOpenWork = fiscalYear === fiscalYearOf(today) && Object.keys(others).length === 0
  return {
    ...list,
    async present(rows: readonly AgreementWithUnitName[]) {
      const scored = await loadScores(request, rows)
      const open = showsOpenWork ? await loadOutstandingWork(deps.db, fiscalYear, request) : null
      return {
        items: rows.map((row) => presentAgreement(row, scored)),
        waiting: presentWaitingReports(open?.waiting ?? null),
        earlier: presentOpenWork(open?.earlier ?? null, ({agreementId, label, note, href, state}) => ({
          ...{agreementId, label, note, href, state},
        })),
      }
    },
  }
}

const onlyUnfiltered = 'Null if there are none, and unless this is the current year’s first page without parameters.'

const listAgreements = listOperation({
  path: agreementsPath,
  summary: 'The performance agreements of a fiscal year, the newest first',
  title: 'agreement.many',
  query,
  choices: {framework: () => frameworks.map((value) => ({value, label: frameworkName(value, 'en')}))},
  cursors: ['after'],
  columns: {
    sort: ['name', 'unit', 'framework', 'state', 'signedOn', 'score'],
    count: ['unit', 'state'],
    cells: ['agency', 'level', 'scale'],
  },
  item,
  more: {
    waiting: waitingReports.describe(`The reports of any year that are overdue or wait for HR. ${onlyUnfiltered}`),
    earlier: describeOpenWork(z.object({...openWorkFields, state}).meta({id: 'EarlierAgreement'}))
      .nullable()
      .describe(`The agreements of earlier years that still lack a signature. ${onlyUnfiltered}`),
  },
  open: openAgreementList,
})

const readAgreement = readOperation({
  path: agreementPath(':id'),
  summary: 'An agreement, with its indicators, their results and its reports',
  answer: z
    .object({
      ...agreementFields,
      title: text.describe('Its title, in Thai.'),
      indicators: z
        .array(
          z.object({
            ...indicatorFields,
            results: z
              .array(indicatorResult)
              .describe('Its results, by period. A reader who may not report gets those of submitted reports.'),
          }),
        )
        .describe('Its indicators, without the changes of an amendment that is not signed yet.'),
      reports: z.array(z.object(reportFields)).describe('The report on each period, once the agreement is in force.'),
    })
    .meta({id: 'Agreement'}),
  async read(request) {
    const {deps, ability, param} = request
    const row = orNotFound(await findVisibleAgreement(deps.db, ability, param('id')))
    const indicators = await listAgreementIndicators(deps.db, row.id)
    const reports = await listAgreementReports(deps.db, row.id)
    const results = await listReadableResults(deps.db, ability, row, reports)
    return {
      ...presentAgreement(row, await loadScores(request, [row])),
      title: agreementTitle(row),
      indicators: indicators
        .filter((indicator) => !isIndicatorDropped(indicator))
        .map((indicator) => ({
          ...presentIndicator(indicator),
          results: results.flatMap((each) => (each.indicatorId === indicator.id ? presentIndicatorResult(each) : [])),
        })),
      reports: isAgreementInForce(row)
        ? reports.map((report) => presentReportSummary(report, getReportProgress(report, indicators, results)))
        : [],
    }
  },
})

const readDashboard = readOperation({
  path: dashboardPath,
  summary: 'The scores of the offices’ agreements in a fiscal year, and the reports that are waiting',
  query: {year},
  answer: z
    .object({
      year: output.year.describe('The fiscal year.'),
      agreements: z
        .array(z.object({...summaryFields, name: text.describe('The office that makes it.')}))
        .describe('The agreements of the province, then those of agencies and groups.'),
      waiting: waitingReports.describe(
        'The reports of any year that are overdue or wait for HR. Null if there are none, or for another year.',
      ),
    })
    .meta({id: 'AgreementDashboard'}),
  async read({ctx, deps}) {
    const reader = await loadAgreementYearContext(ctx, deps)
    const {ability, today, year, nameOf} = reader
    const scored = await loadOfficeAgreementScores(deps.db, ability, year, today)
    const waiting = year === fiscalYearOf(today) ? await buildPendingReportsList(deps.db, reader, 'read') : null
    return {
      year,
      agreements: scored.map((each) => ({...presentSummary(each.agreement, each), name: nameOf(each.agreement)})),
      waiting: presentWaitingReports(waiting),
    }
  },
})

export const agreementOperations = [listAgreements, readDashboard, readAgreement]
