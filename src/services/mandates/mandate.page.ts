import {type Action, type Caller, can, type Translate} from '#core'
import {parseMandateAgencies, parseMandateDocumentTypes} from '#services/accounts'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {buildSignatureBlockLines, type SignatureBlockUnitNames} from '#services/signatures'
import {formatBaht, formatDay, type Lang} from '#thai'
import {callout, confirmButton, fact} from '#web'
import type {MandateRow} from './mandate.store.ts'
import {mandateEndDate, mandatePath, mandateState, mandatesPath} from './mandate.ts'

export type MandatePageContext = {
  caller: Caller
  today: string
  lang: Lang
  units: ReadonlyMap<string, string>
  kinds: ReadonlyMap<string, {label: string}>
  t: Translate
}

export const mandateStateTones = {
  waiting: 'attention',
  coming: 'info',
  'in-force': 'good',
  over: 'neutral',
  ended: 'neutral',
} as const

const buildStatusBadge = (row: MandateRow, {today, t}: MandatePageContext) => {
  const state = mandateState(row, today)
  return {tone: mandateStateTones[state], label: t(`mandate.state.${state}`)}
}

type MandatePageData = {
  row: MandateRow
  names: SignatureBlockUnitNames
  files: object[]
  history: RecordTimeline
  orderHref: string | null
}

export function mandatePage({row, names, files, history, orderHref}: MandatePageData, context: MandatePageContext) {
  const {caller, lang, units, kinds, t} = context
  const path = mandatePath(row.id)
  const matters = parseMandateDocumentTypes(row)
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const may = (action: Action<'Mandate'>) => row.endedOn === null && can(caller.ability, action, 'Mandate', row)
  return {
    title: `${row.accountOwner} · ${t(`decision.capacity.${row.kind}`)}`,
    crumbs: [
      {label: t('mandate.title'), href: mandatesPath},
      {label: row.orderNumber, href: null},
    ],
    badge: buildStatusBadge(row, context),
    waits: mandateState(row, context.today) === 'waiting' ? waitingLabels(may('confirm'), t) : null,
    signature: buildSignatureBlockLines(row.accountOwner, row.office, row, names),
    facts: [
      fact(t('mandate.office'), t(`decision.office.${row.office}`)),
      fact(t('mandate.unit'), units.get(row.unitId) ?? null),
      fact(t('mandate.position'), row.position),
      fact(t('mandate.order'), t('mandate.orderOf', {number: row.orderNumber, day: row.orderedOn}), {href: orderHref}),
      fact(t('mandate.fromDay'), day(row.fromDay)),
      fact(t('mandate.toDay'), day(mandateEndDate(row)) ?? t('mandate.noEnd')),
      fact(
        t('mandate.matters'),
        matters === null
          ? t('mandate.allMatters')
          : matters.map((matter) => t(kinds.get(matter)?.label ?? 'mandate.unknownMatter')).join(', '),
      ),
      fact(
        t('mandate.limit'),
        row.amountLimit === null ? t('mandate.noLimit') : t('mandate.baht', {amount: formatBaht(row.amountLimit)}),
      ),
      fact(
        t('mandate.agencies'),
        parseMandateAgencies(row)
          .map((id) => units.get(id) ?? '')
          .filter(Boolean)
          .join(', '),
      ),
      fact(t('mandate.recordedBy'), row.recordedByName),
      ...(row.confirmedByName === null ? [] : [fact(t('mandate.confirmedBy'), row.confirmedByName)]),
    ],
    confirm: may('confirm') ? button(`${path}/confirmation`, 'confirm', row, t) : null,
    end: row.orderId === null && may('end') ? button(`${path}/end`, 'end', row, t) : null,
    files,
    ...toHistoryViewModel(history),
  }
}

const waitingLabels = (mine: boolean, t: Translate) =>
  callout('attention', t('mandate.waits'), t(mine ? 'mandate.waitsForYou' : 'mandate.waitsForSecond'))

const button = (action: string, verb: string, {version}: MandateRow, t: Translate) =>
  confirmButton({action, label: t(`mandate.${verb}`), what: t(`mandate.${verb}What`), version}, t)
