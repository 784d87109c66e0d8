import {can, translator} from '#core'
import {cell, type DocumentBody} from '#services/approvals'
import {formatDay} from '#thai'
import {type PageReader, pageHead} from '#web'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {isOver} from '../engagement/engagement.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {
  distributionPath,
  type IssuedDocumentKind,
  issuedDocumentKinds,
  issuedSince,
  sentWithStep,
  theAgency,
} from './distribution.ts'
import {crumbsTo} from './report.page.ts'

type DistributionPageData = {
  engagement: EngagementRow
  rows: DistributionTable[]
  usual: ReadonlyMap<IssuedDocumentKind, string[]>
}

/** The usual recipients by name; the agency under its own name. */
export const namedRecipients = (usual: readonly string[], {agencyName}: Pick<EngagementRow, 'agencyName'>): string[] =>
  usual.map((name) => (name === theAgency ? agencyName : name))

/** Those who have not received a paper yet. Usual recipients are named without the province. */
export const notYetReceived = (named: readonly string[], received: readonly string[]): string[] =>
  named.filter((name) => !received.some((recipient) => recipient.startsWith(name)))

/** `/audit/engagements/:id/distribution` */
export function distributionPage({engagement, rows, usual}: DistributionPageData, {ability, lang, t}: PageReader) {
  const path = distributionPath(engagement.id)
  const works = can(ability, 'work', 'Engagement', engagement) && engagement.state !== 'cancelled'
  const documents = issuedDocumentKinds.map((documentKind) => {
    const since = issuedSince(engagement, documentKind)
    const sent = rows.filter((row) => row.paper === documentKind)
    const open = since !== null && works && (!isOver(engagement) || documentKind === 'follow-up-report')
    const waiting = notYetReceived(
      namedRecipients(usual.get(documentKind) ?? [], engagement),
      sent.map(({recipient}) => recipient),
    )
    return {
      paper: documentKind,
      label: t(`distribution.paper.${documentKind}`),
      issued: since !== null,
      // a follow-up report is written anew each time it is sent
      issuedOn: since === null || documentKind === 'follow-up-report' ? null : formatDay(since, lang, 'long'),
      rows: sent.map((row) => ({
        recipient: row.recipient,
        mistake: works && row !== sentWithStep(rows, documentKind) ? `${path}/${documentKind}/${row.id}/mistake` : null,
        letter: row.letter,
        sentOn: formatDay(row.sentOn, lang, 'short'),
        way: t(`distribution.way.${row.way}`),
      })),
      waiting: since === null || waiting.length === 0 ? null : waiting.join(', '),
      record: open ? `${path}/${documentKind}/new` : null,
    }
  })
  return {
    ...pageHead(t('distribution.title'), ...crumbsTo(engagement, t)),
    lead: t('distribution.lead', {count: rows.length}),
    papers: documents,
    items: rows.map(({paper, recipient, letter, sentOn, way}) => ({paper, recipient, letter, sentOn, way})),
    next: null,
    total: rows.length,
    print: rows.length > 0 ? `${path}/print` : null,
  }
}

/** The printed list, always in Thai. */
export function distributionSheet({engagement, rows}: Pick<DistributionPageData, 'engagement' | 'rows'>): DocumentBody {
  const t = translator('th')
  const head = [cell('ผู้รับ'), cell('หนังสือที่'), cell('วันที่ส่ง'), cell('วิธีส่ง')]
  return {
    opening: `งานตรวจสอบ: ${engagement.title} หน่วยรับตรวจ: ${engagement.agencyName}`,
    blocks: issuedDocumentKinds.flatMap((documentKind) => {
      const some = rows.filter((row) => row.paper === documentKind)
      if (some.length === 0) return []
      const tableRows = some.map((row) => [
        cell(row.recipient),
        cell(row.letter),
        cell(formatDay(row.sentOn, 'th', 'long')),
        cell(t(`distribution.way.${row.way}`)),
      ])
      return [
        {kind: 'heading' as const, text: t(`distribution.paper.${documentKind}`)},
        {kind: 'table' as const, head, rows: tableRows},
      ]
    }),
    closing: '',
  }
}
