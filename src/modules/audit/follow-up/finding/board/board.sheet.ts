// Exports the list of audit findings as a spreadsheet, with the same rows in the same order as on the page.

import {type Translate, translateGlossaryTermsToEnglish, translator} from '#core'
import {forbidden} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {buildSortedOrGroupedExport, type SpreadsheetExportLoader, splitRowsIntoBatches} from '#services/lists'
import {type Agency, agenciesById} from '../../../agencies.ts'
import {calculateFindingBalance} from '../balance.ts'
import {externalReplyDueOn} from '../others/others.ts'
import {
  type FindingReplyAndTortLookup,
  getAssessedTortDebt,
  loadFindingReplyAndTortLookup,
} from './board.obligations.ts'
import {findingProgressBadge} from './board.page.ts'
import {buildFindingsListSource, findingsBatchSize, readFindingBatches} from './board.source.ts'
import {type ExportedFinding, listBoardFindingsForExport, listInspectableAuditUnitIds} from './board.store.ts'
import {boardQueryParams, readBoardFilter} from './board.ts'

const headings = [
  'agency',
  'title',
  'from',
  'letter',
  'severity',
  'state',
  'issuedOn',
  'respondedOn',
  'dueOn',
  'percent',
  'lastFollowedUpOn',
  'toReturn',
  'returned',
  'closedOn',
  'receivedOn',
  'replyDueOn',
  'replyLetter',
  'replySentOn',
  'damage',
  'tortNext',
  'tortDueOn',
  'tortRecovered',
  'tortOutstanding',
  'outstanding',
  'conditionFound',
  'recommendation',
] as const

const widths = [40, 50, 40, 24, 14, 22, 14, 14, 14, 12, 16, 18, 18, 14, 14, 14, 24, 14, 18, 36, 14, 18, 18, 18, 60, 60]

/**
 * Extra columns with translated values, appended to the English workbook. The original columns keep their stored Thai
 * values, because the import and other programs read them.
 */
const englishHeadings = ['followUp.column.agencyInEnglish', 'followUp.column.severityInEnglish']

/**
 * Builds the worksheet of the findings board, reading its rows in batches.
 * @throws Refusal forbidden
 */
export const findingsSheet: SpreadsheetExportLoader = async ({db, clock}, {ability}, {query, lang}) => {
  const units = await listInspectableAuditUnitIds(db, ability)
  const [unitId] = units
  if (unitId === undefined) throw forbidden()
  const t = translator(lang)
  const today = clock.today()
  const filter = readBoardFilter(query)
  const agencies = await agenciesById(db)
  const source = await buildFindingsListSource(db, {ability, today, lang, t}, units, filter, listBoardFindingsForExport)
  const isEnglish = lang === 'en'
  const englishCells = ({agencyId, severity}: ExportedFinding) =>
    isEnglish ? [agencies.get(agencyId)?.name ?? '', severity].map(translateGlossaryTermsToEnglish) : []
  // The category comes last, so that programs find the older columns in their places in both languages.
  const categoryCells = ({category}: ExportedFinding) =>
    isEnglish ? [category, category && translateGlossaryTermsToEnglish(category)] : [category]
  async function* cellRows(arranged: ExportedFinding[] | null) {
    for await (const batch of arranged
      ? splitRowsIntoBatches(arranged, findingsBatchSize)
      : readFindingBatches(db, units, filter, today, listBoardFindingsForExport)) {
      const owed = await loadFindingReplyAndTortLookup(db, ability, batch, today)
      for (const row of batch)
        yield [...buildCells(row, owed(row.id), agencies, t), ...englishCells(row), ...categoryCells(row)]
    }
  }
  return buildSortedOrGroupedExport(source, {query, lang}, (arranged) => ({
    name: `${t('followUp.board.fileName')} ${today}`,
    sheet: t('followUp.board.sheet'),
    keepsStoredValues: true,
    headings: [
      ...headings.map((name) => t(`followUp.column.${name}`)),
      ...(isEnglish ? englishHeadings.map((key) => t(key)) : []),
      t('followUp.column.category'),
      ...(isEnglish ? [t('followUp.column.categoryInEnglish')] : []),
    ],
    widths: isEnglish ? [...widths, 50, 20, 30, 30] : [...widths, 30],
    rows: cellRows(arranged),
    count: null,
    eventOf: (count) => ({
      type: 'audit.findings.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count, ...Object.fromEntries(boardQueryParams(filter))},
    }),
  }))
}

function buildCells(
  row: ExportedFinding,
  {reply, tort}: ReturnType<FindingReplyAndTortLookup>,
  agencies: ReadonlyMap<string, Agency>,
  t: Translate,
): ExportCellValue[] {
  const day = (value: string | null): ExportCellValue => (value === null ? null : {date: value})
  const money = (value: number | null): ExportCellValue => (value === null ? null : value / 100)
  return [
    agencies.get(row.agencyId)?.name ?? null,
    row.title,
    row.engagementTitle ?? t(`followUp.source.${row.source}`),
    row.sourceLetter,
    row.severity,
    findingProgressBadge(row, t).label,
    day(row.issuedOn),
    day(row.respondedOn),
    day(row.dueOn),
    row.percent,
    day(row.lastFollowedUpOn),
    money(row.toReturn),
    money(row.returned),
    day(row.closedOn),
    day(row.receivedOn),
    day(externalReplyDueOn(row)),
    reply?.letter ?? null,
    day(reply?.sentOn ?? null),
    money(row.damage),
    tort ? t(tort.next === null ? 'tort.state.closed' : `tort.next.${tort.next}`) : null,
    day(tort?.due?.on ?? null),
    money(tort?.recovered ?? null),
    money(tort ? getAssessedTortDebt(tort) : null),
    money(calculateFindingBalance({...row, recovered: tort?.recovered ?? null}).outstanding),
    [row.conditionFound, row.ownCondition].filter(Boolean).join('\n') || null,
    row.recommendation,
  ]
}
