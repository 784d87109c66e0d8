// The list of an engagement's ledgers.

import type {Translate} from '#core'
import {formatBaht, grouped} from '#thai'
import {listPage, pageHead} from '#web'
import {engagementPath, engagementsPath} from '../../fieldwork/engagement/engagement.ts'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {whyNotWritten} from '../../fieldwork/paper/working-paper.ts'
import {fieldsIn, isTied, ledgerPath, ledgersPath, totalField} from './ledger.ts'
import {fieldLabel} from './rows.page.ts'
import type {LedgerTable} from './tables.ts'

type Engagement = Pick<EngagementTable, 'id' | 'title' | 'kind' | 'state'>

export const crumbsToLedgers = ({id, title}: Pick<Engagement, 'id' | 'title'>, t: Translate) => [
  {label: t('paper.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
  {label: t('ledger.many'), href: ledgersPath(id)},
]

export function badgeOf(ledger: LedgerTable, t: Translate) {
  if (ledger.state !== 'confirmed') return {tone: 'neutral', label: t(`ledger.state.${ledger.state}`)}
  return isTied(ledger, ledger)
    ? {tone: 'good', label: t('ledger.tied')}
    : {tone: 'attention', label: t('ledger.notTied')}
}

export const withdrawalText = ({withdrawnOn, withdrawalReason}: LedgerTable, t: Translate): string | null =>
  withdrawnOn && t('ledger.withdrawn', {on: withdrawnOn, reason: withdrawalReason ?? ''})

/** How many rows it has, and what they add up to. */
export const sumOf = (ledger: LedgerTable, t: Translate): string =>
  t('ledger.sum', {
    count: ledger.rowCount ?? 0,
    total: ledger.total ?? 0,
    column: fieldLabel(ledger, totalField(fieldsIn(ledger)), t),
  })

export function ledgersPage(
  {engagement, writes}: {engagement: Engagement; writes: boolean},
  rows: readonly LedgerTable[],
  t: Translate,
) {
  const why = whyNotWritten(engagement)
  const place = {
    ...pageHead(t('ledger.many'), ...crumbsToLedgers(engagement, t).slice(0, -1)),
    lead: t('ledger.lead'),
    add: writes ? `${ledgersPath(engagement.id)}/new` : null,
    addLabel: t('ledger.add'),
    empty: {why: t('ledger.none'), todo: why && t(why.key), action: null},
  }
  const items = rows.map((row) => ({
    href: ledgerPath(row),
    name: row.title,
    under: `${t(`ledger.kind.${row.kind}`)} · ${row.fileName}`,
    count: row.rowCount,
    total: row.total,
    state: badgeOf(row, t),
  }))
  return listPage(
    place,
    'ledger.one',
    items,
    [
      {label: 'ledger.field.rowCount', of: ({count}) => (count === null ? null : grouped(count)), as: 'number'},
      {label: 'ledger.totalInBaht', of: ({total}) => (total === null ? null : formatBaht(total)), as: 'number'},
      {label: 'ledger.stateLabel', of: ({state}) => state, as: 'nowrap'},
    ],
    t,
  )
}
