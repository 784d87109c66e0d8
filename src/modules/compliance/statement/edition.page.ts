// The page of one edition of the compliance statement, and the statement's summary on a fiscal year's page.
import {can, type Deps, type Translate} from '#core'
import {decisionPath, decisionStateBadge, findLastSignerComment, listRecordDecisions} from '#services/approvals'
import {formatDay} from '#thai'
import {callout, fact, optionalFact, type PageViewerContext, pageHead} from '#web'
import {compliancePaths} from '../addresses.ts'
import {findRootUnitId} from '../office-parameter.store.ts'
import {listStatementEditions} from './edition.store.ts'
import {
  buildComplianceYearCrumbs,
  editionPath,
  formatStatementEditionTitle,
  parseStatementRemedies,
  type StatementEdition,
  statementSubject,
} from './edition.ts'
import {
  buildRuleReport,
  failureReportSections,
  formatNonZeroCounts,
  proposeConclusion,
  type RuleReport,
  summariseStatementFigures,
} from './rule-report.ts'
import {compareEditionWithRecords, loadStatementEditionFigures} from './statement.paper.ts'

const tones = {draft: 'neutral', proposed: 'info', signed: 'good'} as const

const newEditionPath = (year: number) => `${compliancePaths.year(year)}/statement/new`

export const describeStatementState = (
  {state, signedOn}: Pick<StatementEdition, 'state' | 'signedOn'>,
  t: Translate,
): string => (signedOn ? t('statement.signedOn', {day: signedOn}) : t(`statement.state.${state}`))

/**
 * Builds the tables of results per rule for the template `compliance/statement/_rules`. Less common counts, such as
 * 'excepted' and 'undecided', share one cell so that a row fits a small screen.
 */
export const buildStatementRuleTables = (report: RuleReport, t: Translate) =>
  (['judged', 'enforced'] as const)
    .filter((part) => report[part].length > 0)
    .map((part) => ({
      id: part,
      title: t(`statement.part.${part}`),
      lines: report[part].map((line) => ({
        ...line,
        others: formatNonZeroCounts(line, ['past', 'excepted', 'due', 'undecided'], t),
      })),
    }))

/**
 * Loads a summary of a year's compliance statement: the status of its latest edition, the print and workbook links, and
 * the link to the next action. Returns null if the user may not read the statement.
 */
export async function loadYearStatementSummary({db}: Deps, {ability, t}: PageViewerContext, year: number) {
  const province = {unitId: await findRootUnitId(db)}
  if (!can(ability, 'read', statementSubject, province)) return null
  const [latest] = await listStatementEditions(db, year)
  if (latest) {
    const status = `${t('statement.edition', {edition: latest.edition})} · ${describeStatementState(latest, t)}`
    const path = editionPath(latest.id)
    return {
      status,
      next: {label: t('statement.open'), href: path},
      print: `${path}/print`,
      workbook: `${path}/export.xlsx`,
    }
  }
  const begin = {label: t('statement.form.begin.title'), href: newEditionPath(year)}
  return {
    status: t('statement.notBegun'),
    next: can(ability, 'propose', statementSubject, province) ? begin : null,
    print: `${compliancePaths.year(year)}/statement/print`,
    workbook: `${compliancePaths.year(year)}/statement.xlsx`,
  }
}

export async function editionPage(deps: Deps, {ability, lang, t}: PageViewerContext, row: StatementEdition) {
  const {db} = deps
  const {id, state, fiscalYear} = row
  const path = editionPath(id)
  const figures = await loadStatementEditionFigures(deps, db, row)
  const report = buildRuleReport(figures, parseStatementRemedies(row), lang)
  const editions = await listStatementEditions(db, fiscalYear)
  const isReplaced = editions.some((each) => each.edition > row.edition && each.state === 'signed')
  const differences = isReplaced ? [] : await compareEditionWithRecords(deps, db, row, lang)
  const prepares = can(ability, 'propose', statementSubject, row)
  const mayEdit = prepares && state === 'draft'
  const mayCorrect = prepares && state === 'signed' && editions[0]?.id === id
  const requests = prepares ? await listRecordDecisions(db, statementSubject, id) : []
  const [request] = requests
  const isReturned = request?.state === 'returned' || request?.state === 'rejected'
  const link = (isShown: boolean, key: string, href: string, icon: string) =>
    isShown ? [{label: t(key), href, icon}] : []
  return {
    ...pageHead(formatStatementEditionTitle(row, t), ...buildComplianceYearCrumbs(fiscalYear, t)),
    state,
    badge: {tone: tones[state], label: describeStatementState(row, t)},
    basis: t(`statement.basis.${figures.source}`, {day: figures.countedOn}),
    propose: mayEdit ? `${path}/proposal` : null,
    edit: mayEdit ? `${path}/edit` : null,
    request: request?.state === 'open' ? decisionPath(request.id) : null,
    print: `${path}/print`,
    links: [
      ...link(true, 'statement.workbook', `${path}/export.xlsx`, 'sheet'),
      ...link(can(ability, 'inspect', statementSubject, row), 'statement.annex.open', `${path}/annex/print`, 'lock'),
      ...link(mayCorrect, 'statement.correct', newEditionPath(fiscalYear), 'pencil'),
      ...link(mayEdit, 'statement.form.withdraw.title', `${path}/withdrawal`, 'trash'),
    ],
    notices: [
      ...(isReplaced ? [callout('info', t('statement.replaced'))] : []),
      ...(request && isReturned
        ? [
            callout(
              'attention',
              decisionStateBadge(request.state, t).label,
              await findLastSignerComment(db, request.id),
            ),
          ]
        : []),
    ],
    differences: differences.map(({text}) => text),
    differencesAdvice: differences.length > 0 ? t(`statement.differs.${state}`) : null,
    conclusion: row.conclusion ?? proposeConclusion(figures),
    proposedConclusion: mayEdit && row.conclusion ? proposeConclusion(figures) : null,
    remarks: row.remarks,
    summary: summariseStatementFigures(figures, lang),
    failures: failureReportSections
      .filter((part) => report[part].length > 0)
      .map((part) => ({
        id: part,
        title: t(`statement.part.${part}`),
        lines: report[part].map((line) => ({
          ...line,
          href: `${compliancePaths.results}?rule=${line.id}&outcome=breached`,
          edit: mayEdit ? `${path}/remedies/${line.id}` : null,
        })),
      })),
    ruleTables: buildStatementRuleTables(report, t),
    scope: figures.scope[lang],
    editions: [
      ...editions.map((each) =>
        fact(t('statement.edition', {edition: each.edition}), describeStatementState(each, t), {
          href: editionPath(each.id),
        }),
      ),
      ...optionalFact(t('statement.field.reason'), row.reason),
      ...requests.map((each) =>
        fact(t('statement.request'), decisionStateBadge(each.state, t).label, {
          href: decisionPath(each.id),
          note: formatDay(each.proposedOn, lang, 'short'),
        }),
      ),
    ],
  }
}
