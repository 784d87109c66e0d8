// The page of a ledger: how its file was read, what it adds up to, and its rows.

import type {Translate} from '#core'
import type {Message} from '#lib'
import type {ShownFile} from '#services/files'
import type {TimelineEvent} from '#services/history'
import type {readingPanel} from '#services/imports'
import {isUnderWay, type JobProgress} from '#services/jobs'
import {formatBaht, formatDay, grouped} from '#thai'
import type {PageReader} from '#web'
import {confirmButton, pagerOf} from '#web'
import {findingPath} from '../finding/finding.ts'
import {paperPath} from '../paper/working-paper.ts'
import type {restingOn} from './ledger.store.ts'
import {ledgerPath} from './ledger.ts'
import {badgeOf, crumbsToLedgers, sumOf, withdrawalText} from './ledgers.page.ts'
import {rowColumns} from './rows.page.ts'
import type {LedgerRowTable, LedgerTable} from './tables.ts'

export const rowsShown = 50

/** These stay on one line. */
const whole = ['number', 'day', 'dueOn']
const long = ['party', 'description', 'office']

type Resting = Awaited<ReturnType<typeof restingOn>>

type LedgerPageData = {
  engagement: {id: string; title: string}
  ledger: LedgerTable
  job: JobProgress | null
  /** The reader may still have it read again, confirm it or delete it. */
  isOpen: boolean
  writes: boolean
  /** Null unless it was withdrawn. */
  resting: Resting | null
  asked: {after: number; unread: boolean}
  rows: LedgerRowTable[]
  reading: ReturnType<typeof readingPanel>
  files: ShownFile[]
  history: {events: TimelineEvent[]; all: string | null}
}

export function ledgerPage(read: LedgerPageData, reader: PageReader) {
  const {engagement, ledger, job, isOpen, reading, files, history} = read
  const {t} = reader
  const href = ledgerPath(ledger)
  const formatMessage = ({key, values}: Message) => t(key, values)
  const isRead = ledger.state !== 'reading'
  const failed = job?.state === 'failed' && job.error
  const removal = {action: `${href}/removal`, label: t('ledger.remove'), what: t('ledger.removeWhat')}
  return {
    title: ledger.title,
    crumbs: [...crumbsToLedgers(engagement, t), {label: ledger.title, href: null}],
    href,
    state: ledger.state,
    badge: badgeOf(ledger, t),
    lead: isRead ? sumOf(ledger, t) : t(isUnderWay(job) ? 'ledger.mayLeave' : 'ledger.waits'),
    rowCount: ledger.rowCount,
    total: ledger.total,
    progress:
      job && isUnderWay(job)
        ? {
            id: 'progress',
            label: t('ledger.doing.label'),
            percent: job.percent,
            note: job.said && formatMessage(job.said),
          }
        : null,
    failed: failed ? {tone: 'attention', title: t('ledger.failed'), text: formatMessage(failed), items: []} : null,
    reading,
    tie: isOpen && isRead ? `${href}/confirmation` : null,
    tests: ledger.state === 'confirmed' ? `${href}/tests` : null,
    samples: ledger.state === 'confirmed' ? `${href}/samples` : null,
    removal: isOpen ? confirmButton({...removal, danger: true}, t) : null,
    withdrawal: read.writes && ledger.state === 'confirmed' ? `${href}/withdrawal` : null,
    withdrawn: read.resting && withdrawnNotice(ledger, read.resting, t),
    unread: unreadOf(read, reader),
    rows: isRead ? rowsOf(read, reader) : null,
    facts: factsOf(ledger, reader),
    hashes: ledger.rowsHash && {file: ledger.fileHash, rows: ledger.rowsHash},
    files,
    history: history.events,
    allHistory: history.all,
  }
}

export const linksTo = ({papers, findings}: Resting, t: Translate) => [
  ...papers.map((paper) => ({text: `${paper.reference} ${paper.title}`, href: paperPath(paper)})),
  ...findings.map(({id, number}) => ({text: t('analysis.finding.made', {number}), href: findingPath(id)})),
]

function withdrawnNotice(ledger: LedgerTable, resting: Resting, t: Translate) {
  const items = linksTo(resting, t)
  return {
    tone: 'attention',
    title: withdrawalText(ledger, t),
    text: items.length > 0 ? t('ledger.resting') : null,
    items,
  }
}

function unreadOf({ledger, asked: params}: LedgerPageData, {t}: PageReader) {
  if (!ledger.unreadCount) return null
  const href = ledgerPath(ledger)
  const other = params.unread
    ? {text: t('ledger.allRows'), href: `${href}#rows`}
    : {text: t('ledger.unreadRows'), href: `${href}?unread=yes#rows`}
  const title = t('ledger.unreadTitle', {count: ledger.unreadCount})
  return {tone: 'attention', title, text: t('ledger.unreadText'), items: [other]}
}

function rowsOf({ledger, rows, asked: params}: LedgerPageData, {lang, t}: PageReader) {
  const columns = rowColumns(ledger, lang, t)
  const from = (after: number) => `${ledgerPath(ledger)}?${params.unread ? 'unread=yes&' : ''}after=${after}#rows`
  const next = rows.length > rowsShown ? from(rows[rowsShown - 1]!.line) : null
  const first = params.after > 0 ? from(0) : null
  return {
    title: t(params.unread ? 'ledger.unreadRows' : 'ledger.rows'),
    columns: columns.map(({label, isNumber}) => ({label, isNumber})),
    items: rows.slice(0, rowsShown).map((row) => ({
      line: row.line,
      cells: columns.map(({field, label, isNumber, of}) => ({
        label,
        isNumber,
        isWhole: whole.includes(field),
        isLong: long.includes(field),
        text: of(row),
      })),
    })),
    pager: pagerOf(first, next),
  }
}

function factsOf(ledger: LedgerTable, {lang, t}: PageReader) {
  const {total, controlTotal, controlCount, firstDay, lastDay, confirmedOn} = ledger
  const baht = (satang: number) => `${formatBaht(satang)} ${t('form.moneyUnit')}`
  const day = (on: string) => formatDay(on, lang, 'short')
  const fact = (label: string, value: string | null, note: string | null = null) =>
    value === null ? [] : {label: t(`ledger.${label}`), value, href: null, note}
  return [
    fact('field.kind', t(`ledger.kind.${ledger.kind}`)),
    fact('period', firstDay && lastDay && `${day(firstDay)} – ${day(lastDay)}`),
    fact('field.totalAmount', total === null ? null : baht(total)),
    fact('field.controlAmount', controlTotal === null ? null : baht(controlTotal), ledger.controlSource),
    fact('difference', total === null || controlTotal === null ? null : baht(total - controlTotal)),
    fact('field.controlCount', controlCount === null ? null : grouped(controlCount)),
    fact('field.differenceReason', ledger.differenceReason),
    fact('confirmedBy', ledger.confirmedByName, confirmedOn && day(confirmedOn)),
  ].flat()
}
