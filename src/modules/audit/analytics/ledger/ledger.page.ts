// The page of a ledger: its column mapping, totals and rows.
import type {Translate} from '#core'
import {type Message, readJson} from '#lib'
import {formatRowPositions} from '#lib/tables'
import type {FileView} from '#services/files'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import type {buildImportPanel} from '#services/imports'
import {isJobActive, type JobProgress} from '#services/jobs'
import {formatBaht, formatDay, formatWithCommas, type Lang} from '#thai'
import {buildPager, callout, confirmButton, optionalFact, type PageViewerContext, pageHead} from '#web'
import {engagementPath, engagementsPath} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {workingPaperPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import type {listLedgerDependants} from './ledger.store.ts'
import {
  benchmarkPriceFields,
  getLedgerReconciliationField,
  isLedgerReconciled,
  type LedgerField,
  ledgerPath,
  ledgersPath,
  moneyFields,
  parseLedgerFields,
} from './ledger.ts'
import type {LedgerRowTable, LedgerTable} from './tables.ts'

export const ledgerRowsPerPage = 50

/** The fields whose table cells do not wrap. */
const noWrapFields = ['number', 'day', 'dueOn']
const longTextFields = ['party', 'description', 'office']

type LedgerDependants = Awaited<ReturnType<typeof listLedgerDependants>>

type LedgerPageData = {
  engagement: {id: string; title: string}
  ledger: LedgerTable
  job: JobProgress | null
  /** Whether the user may still reimport, confirm or delete the ledger. */
  isOpen: boolean
  writes: boolean
  /** The working papers and findings that depend on the ledger. Null unless the ledger was withdrawn. */
  resting: LedgerDependants | null
  asked: {after: number; unread: boolean}
  rows: LedgerRowTable[]
  reading: ReturnType<typeof buildImportPanel>
  files: FileView[]
  history: RecordTimeline
}

export function ledgerPage(read: LedgerPageData, reader: PageViewerContext) {
  const {engagement, ledger, job, isOpen, reading, files, history} = read
  const {t} = reader
  const href = ledgerPath(ledger)
  const formatMessage = ({key, values}: Message) => t(key, values)
  const isRead = ledger.state !== 'reading'
  const failed = job?.state === 'failed' && job.error
  const removal = {action: `${href}/removal`, label: t('ledger.remove'), what: t('ledger.removeWhat')}
  return {
    ...pageHead(ledger.title, ...ledgerListCrumbs(engagement, t)),
    href,
    state: ledger.state,
    badge: buildLedgerBadge(ledger, t),
    lead: isRead ? formatLedgerTotals(ledger, t) : t(isJobActive(job) ? 'ledger.mayLeave' : 'ledger.waits'),
    rowCount: ledger.rowCount,
    total: ledger.total,
    progress:
      job && isJobActive(job)
        ? {
            id: 'progress',
            label: t('ledger.doing.label'),
            percent: job.percent,
            note: job.said && formatMessage(job.said),
          }
        : null,
    failed: failed ? callout('attention', t('ledger.failed'), formatMessage(failed)) : null,
    reading,
    tie: isOpen && isRead ? `${href}/confirmation` : null,
    tests: ledger.state === 'confirmed' ? `${href}/tests` : null,
    samples: ledger.state === 'confirmed' ? `${href}/samples` : null,
    removal: isOpen ? confirmButton({...removal, danger: true}, t) : null,
    withdrawal: read.writes && ledger.state === 'confirmed' ? `${href}/withdrawal` : null,
    withdrawn: read.resting && withdrawnNotice(ledger, read.resting, t),
    unread: buildUnreadRowsNotice(read, reader),
    rows: isRead ? buildRowsTable(read, reader) : null,
    facts: buildLedgerFacts(ledger, reader),
    hashes: ledger.rowsHash && {file: ledger.fileHash, rows: ledger.rowsHash},
    files,
    ...toHistoryViewModel(history),
  }
}

export const buildLedgerDependantLinks = ({papers, findings}: LedgerDependants, t: Translate) => [
  ...papers.map((paper) => ({text: `${paper.reference} ${paper.title}`, href: workingPaperPath(paper)})),
  ...findings.map(({id, number}) => ({text: t('analysis.finding.made', {number}), href: findingPath(id)})),
]

function withdrawnNotice(ledger: LedgerTable, resting: LedgerDependants, t: Translate) {
  const items = buildLedgerDependantLinks(resting, t)
  return {
    tone: 'attention',
    title: describeLedgerWithdrawal(ledger, t),
    text: items.length > 0 ? t('ledger.resting') : null,
    items,
  }
}

function buildUnreadRowsNotice({ledger, asked: params}: LedgerPageData, {t}: PageViewerContext) {
  if (!ledger.unreadCount) return null
  const href = ledgerPath(ledger)
  const other = params.unread
    ? {text: t('ledger.allRows'), href: `${href}#rows`}
    : {text: t('ledger.unreadRows'), href: `${href}?unread=yes#rows`}
  const title = t('ledger.unreadTitle', {count: ledger.unreadCount})
  return {tone: 'attention', title, text: t('ledger.unreadText'), items: [other]}
}

function buildRowsTable({ledger, rows, asked: params}: LedgerPageData, {lang, t}: PageViewerContext) {
  const columns = ledgerDisplayColumns(ledger, lang, t)
  const from = (after: number) => `${ledgerPath(ledger)}?${params.unread ? 'unread=yes&' : ''}after=${after}#rows`
  const next = rows.length > ledgerRowsPerPage ? from(rows[ledgerRowsPerPage - 1]!.line) : null
  const first = params.after > 0 ? from(0) : null
  return {
    title: t(params.unread ? 'ledger.unreadRows' : 'ledger.rows'),
    columns: columns.map(({label, isNumber}) => ({label, isNumber})),
    items: rows.slice(0, ledgerRowsPerPage).map((row) => ({
      line: row.line,
      cells: columns.map(({field, label, isNumber, of}) => ({
        label,
        isNumber,
        isWhole: noWrapFields.includes(field),
        isLong: longTextFields.includes(field),
        text: of(row),
      })),
    })),
    pager: buildPager(first, next),
  }
}

function buildLedgerFacts(ledger: LedgerTable, {lang, t}: PageViewerContext) {
  const {total, controlTotal, controlCount, firstDay, lastDay, confirmedOn} = ledger
  const baht = (satang: number) => `${formatBaht(satang)} ${t('form.moneyUnit')}`
  const day = (on: string) => formatDay(on, lang, 'short')
  return [
    optionalFact(t('ledger.field.kind'), t(`ledger.kind.${ledger.kind}`)),
    optionalFact(t('ledger.period'), firstDay && lastDay && `${day(firstDay)} – ${day(lastDay)}`),
    optionalFact(t('ledger.field.totalAmount'), total === null ? null : baht(total)),
    optionalFact(t('ledger.field.controlAmount'), controlTotal === null ? null : baht(controlTotal), {
      note: ledger.controlSource,
    }),
    optionalFact(t('ledger.difference'), total === null || controlTotal === null ? null : baht(total - controlTotal)),
    optionalFact(t('ledger.field.controlCount'), controlCount === null ? null : formatWithCommas(controlCount)),
    optionalFact(t('ledger.field.differenceReason'), ledger.differenceReason),
    optionalFact(t('ledger.confirmedBy'), ledger.confirmedByName, {note: confirmedOn && day(confirmedOn)}),
  ].flat()
}

type Engagement = Pick<EngagementTable, 'id' | 'title' | 'kind' | 'state'>

export const ledgerListCrumbs = ({id, title}: Pick<Engagement, 'id' | 'title'>, t: Translate) => [
  {label: t('paper.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
  {label: t('ledger.many'), href: ledgersPath(id)},
]

export function buildLedgerBadge(ledger: LedgerTable, t: Translate) {
  if (ledger.state !== 'confirmed') return {tone: 'neutral', label: t(`ledger.state.${ledger.state}`)}
  return isLedgerReconciled(ledger, ledger)
    ? {tone: 'good', label: t('ledger.tied')}
    : {tone: 'attention', label: t('ledger.notTied')}
}

export const describeLedgerWithdrawal = ({withdrawnOn, withdrawalReason}: LedgerTable, t: Translate): string | null =>
  withdrawnOn && t('ledger.withdrawn', {on: withdrawnOn, reason: withdrawalReason ?? ''})

/** Formats a ledger's row count and total amount. */
export const formatLedgerTotals = (ledger: LedgerTable, t: Translate): string =>
  t('ledger.sum', {
    count: ledger.rowCount ?? 0,
    total: ledger.total ?? 0,
    column: ledgerFieldLabel(ledger, getLedgerReconciliationField(parseLedgerFields(ledger)), t),
  })

/** The ledger properties needed to display its rows on screen, in print and in a workbook. */
type LedgerLayout = Pick<LedgerTable, 'kind' | 'fields' | 'sheets'>

export type LedgerDisplayColumn = {
  field: LedgerField | 'place'
  label: string
  isNumber: boolean
  of(row: LedgerRowTable): string
}

/** Returns a field's label for this type of ledger. */
export const ledgerFieldLabel = ({kind}: Pick<LedgerLayout, 'kind'>, field: LedgerField, t: Translate): string =>
  t(ownLabels[kind].includes(field) ? `ledger.columnOf.${kind}.${field}` : `ledger.column.${field}`)

const ownLabels: Record<LedgerLayout['kind'], readonly LedgerField[]> = {
  payments: [],
  contracts: ['number', 'party', 'dueOn'],
  vouchers: [],
  fuel: ['party'],
  advances: ['number', 'party'],
  trialBalance: ['description', 'amount'],
}

export const formatBahtWithSatang = (amount: number): string => formatBaht(amount) + (amount % 100 === 0 ? '.00' : '')

/**
 * Returns a ledger's display columns: the row's position in the file, then each field that the file has. A cell that
 * could not be parsed shows its original text.
 */
export function ledgerDisplayColumns(ledger: LedgerLayout, lang: Lang, t: Translate): LedgerDisplayColumn[] {
  const sheets = readJson(ledger.sheets ?? '[]')
  const cellOf = (field: LedgerField, row: LedgerRowTable) => {
    const value = row[field]
    if (value === null) {
      const text = row.unread && readJson(row.unread)[field]
      return typeof text === 'string' ? t('ledger.unreadCell', {text}) : ''
    }
    if (typeof value === 'number') return formatBahtWithSatang(value)
    return field === 'day' || field === 'dueOn' ? formatDay(value, lang, 'short') : value
  }
  return [
    {
      field: 'place',
      label: t('ledger.column.place'),
      isNumber: true,
      of: ({place}) => formatRowPositions([place], sheets),
    },
    ...parseLedgerFields(ledger).map((field) => ({
      field,
      label: ledgerFieldLabel(ledger, field, t),
      isNumber: [...moneyFields, ...benchmarkPriceFields].some((each) => each === field),
      of: (row: LedgerRowTable) => cellOf(field, row),
    })),
  ]
}
