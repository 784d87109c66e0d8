// The list of an engagement's ledgers, and the forms that send one and tie it to a control total.

import type {Translate} from '#core'
import {tableField} from '#services/imports'
import {formatBaht, grouped} from '#thai'
import {type FormState, formPage, listPage} from '#web'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {whyNotWritten} from '../paper/working-paper.ts'
import {fieldsIn, isTied, ledgerKinds, ledgerPath, ledgersPath, mostLedgerRows, totalField} from './ledger.ts'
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
    title: t('ledger.many'),
    crumbs: [...crumbsToLedgers(engagement, t).slice(0, -1), {label: t('ledger.many'), href: null}],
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

export function newLedgerPage(engagement: Engagement, formState: FormState, t: Translate) {
  const back = ledgersPath(engagement.id)
  const options = ledgerKinds.map((value) => ({
    value,
    label: t(`ledger.kind.${value}`),
    help: t(`ledger.kindHelp.${value}`),
  }))
  return formPage(
    {
      title: t('ledger.add'),
      above: crumbsToLedgers(engagement, t),
      lead: t('table.asItIs'),
      verb: t('ledger.send'),
      action: `${back}/new`,
      back,
    },
    [
      {name: 'kind', kind: 'radios', label: 'ledger.field.kind', options},
      {name: 'title', kind: 'text', label: 'ledger.field.title', help: 'ledger.help.title', max: 240},
      tableField('ledger.field.fileName', mostLedgerRows),
    ],
    formState,
    t,
    {kind: 'payments'},
  )
}

export function tiePage(engagement: Engagement, ledger: LedgerTable, formState: FormState, t: Translate) {
  const back = ledgerPath(ledger)
  const optional = true
  return formPage(
    {
      title: t('ledger.tie'),
      above: [...crumbsToLedgers(engagement, t), {label: ledger.title, href: back}],
      lead: `${sumOf(ledger, t)} ${t('ledger.tieLead')}`,
      verb: t('ledger.confirm'),
      action: `${back}/confirmation`,
      back,
      version: ledger.version,
    },
    [
      {
        name: 'controlTotal',
        kind: 'money',
        label: 'ledger.field.controlAmount',
        help: 'ledger.help.controlTotal',
        optional,
      },
      {name: 'controlCount', kind: 'number', label: 'ledger.field.controlCount', optional},
      {
        name: 'controlSource',
        kind: 'text',
        label: 'ledger.field.controlSource',
        help: 'ledger.help.controlSource',
        max: 240,
        optional,
      },
      {
        name: 'differenceReason',
        kind: 'textarea',
        label: 'ledger.field.differenceReason',
        help: 'ledger.help.differenceReason',
        max: 2000,
        optional,
      },
    ],
    formState,
    t,
  )
}
