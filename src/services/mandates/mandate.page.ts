import {type Action, type Caller, can, canSome, type Translate} from '#core'
import {agencyList, matterList} from '#services/accounts'
import {type ApprovalKind, type Names, signatureLines} from '#services/approvals'
import type {TimelineEvent} from '#services/history'
import {formatBaht, formatDay, type Lang} from '#thai'
import {confirmButton} from '#web'
import type {MandateRow} from './mandate.store.ts'
import {lastDayOf, mandatePath, mandateState, mandatesPath} from './mandate.ts'

export type Reading = {
  caller: Caller
  today: string
  lang: Lang
  units: ReadonlyMap<string, string>
  kinds: ReadonlyMap<string, ApprovalKind>
  t: Translate
}

const tones = {waiting: 'attention', coming: 'info', 'in-force': 'good', over: 'neutral', ended: 'neutral'} as const

const badgeOf = (row: MandateRow, {today, t}: Reading) => {
  const state = mandateState(row, today)
  return {tone: tones[state], label: t(`mandate.state.${state}`)}
}

export function mandatesPage(rows: MandateRow[], reading: Reading) {
  const {caller, t} = reading
  const title = t('mandate.title')
  return {
    title,
    crumbs: [{label: title, href: null}],
    lead: t('mandate.lead'),
    add: canSome(caller.ability, 'record', 'Mandate') ? `${mandatesPath}/new` : null,
    items: rows.map((row) => ({
      id: row.id,
      href: mandatePath(row.id),
      name: row.accountOwner,
      position: row.position,
      kind: t(`decision.capacity.${row.kind}`),
      office: t(`decision.office.${row.office}`),
      order: row.orderNumber,
      fromDay: row.fromDay,
      toDay: lastDayOf(row),
      badge: badgeOf(row, reading),
    })),
    next: null,
    total: rows.length,
    empty: {why: t('mandate.none'), todo: t('mandate.noneTodo'), action: null},
  }
}

type History = {events: TimelineEvent[]; all: string | null}

type Shown = {row: MandateRow; names: Names; files: object[]; history: History; orderHref: string | null}

export function mandatePage({row, names, files, history, orderHref}: Shown, reading: Reading) {
  const {caller, lang, units, kinds, t} = reading
  const path = mandatePath(row.id)
  const matters = matterList(row)
  const fact = (label: string, value: string | null, href: string | null = null) => ({
    label: t(`mandate.${label}`),
    value,
    href,
    note: null,
  })
  const day = (of: string | null) => (of === null ? null : formatDay(of, lang, 'long'))
  const may = (action: Action<'Mandate'>) => row.endedOn === null && can(caller.ability, action, 'Mandate', row)
  return {
    title: `${row.accountOwner} · ${t(`decision.capacity.${row.kind}`)}`,
    crumbs: [
      {label: t('mandate.title'), href: mandatesPath},
      {label: row.orderNumber, href: null},
    ],
    badge: badgeOf(row, reading),
    waits: mandateState(row, reading.today) === 'waiting' ? waitingLabels(may('confirm'), t) : null,
    signature: signatureLines(row.accountOwner, row.office, row, names),
    facts: [
      fact('office', t(`decision.office.${row.office}`)),
      fact('unit', units.get(row.unitId) ?? null),
      fact('position', row.position),
      fact('order', t('mandate.orderOf', {number: row.orderNumber, day: row.orderedOn}), orderHref),
      fact('fromDay', day(row.fromDay)),
      fact('toDay', day(lastDayOf(row)) ?? t('mandate.noEnd')),
      fact(
        'matters',
        matters === null
          ? t('mandate.allMatters')
          : matters.map((matter) => t(kinds.get(matter)?.label ?? 'mandate.unknownMatter')).join(', '),
      ),
      fact(
        'limit',
        row.amountLimit === null ? t('mandate.noLimit') : t('mandate.baht', {amount: formatBaht(row.amountLimit)}),
      ),
      fact(
        'agencies',
        agencyList(row)
          .map((id) => units.get(id) ?? '')
          .filter(Boolean)
          .join(', '),
      ),
      fact('recordedBy', row.recordedByName),
      ...(row.confirmedByName === null ? [] : [fact('confirmedBy', row.confirmedByName)]),
    ],
    confirm: may('confirm') ? button(`${path}/confirmation`, 'confirm', row, t) : null,
    end: row.orderId === null && may('end') ? button(`${path}/end`, 'end', row, t) : null,
    files,
    history: history.events,
    allHistory: history.all,
  }
}

const waitingLabels = (mine: boolean, t: Translate) => ({
  tone: 'attention',
  title: t('mandate.waits'),
  text: t(mine ? 'mandate.waitsForYou' : 'mandate.waitsForSecond'),
  items: [],
})

const button = (action: string, verb: string, {version}: MandateRow, t: Translate) =>
  confirmButton({action, label: t(`mandate.${verb}`), what: t(`mandate.${verb}What`), version}, t)
