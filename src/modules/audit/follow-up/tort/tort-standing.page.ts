// Where cases stand, in words: as a list, and on the page of a finding.

import {type Translate, translator} from '#core'
import {type Day, daysBetween, endOfTime, formatBaht, formatDay} from '#thai'
import {fact, listPage, type PageReader, type PanelsFor, pageHead} from '#web'
import type {Agency} from '../../agencies.ts'
import {balanceOf} from '../finding/balance.ts'
import {findings} from '../finding/finding.store.ts'
import {findingsPath} from '../finding/finding.ts'
import type {FindingTable} from '../finding/tables.ts'
import {type Tort, tortsOf} from './tort.store.ts'
import {hasDamage, type Standing, tortPath, tortsPath} from './tort.ts'

export function daysText(day: Day, today: Day, t: Translate): string {
  const left = daysBetween(today, day)
  return t(left < 0 ? 'auditee.daysLate' : 'auditee.daysLeft', {days: Math.abs(left)})
}

const isLate = ({due}: Pick<Standing, 'due'>, today: Day): boolean => due !== null && due.on < today

export function tortBadge(tort: Pick<Tort, 'next' | 'due' | 'caseId'>, today: Day, t: Translate) {
  if (tort.next === null) return {tone: 'good', label: t('tort.state.closed')}
  if (isLate(tort, today)) return {tone: 'attention', label: t('tort.state.late')}
  return tort.caseId ? {tone: 'info', label: t('tort.state.open')} : {tone: 'neutral', label: t('tort.state.waiting')}
}

/** A case goes on when its finding is withdrawn or loses its damage, because only the agency can end it. */
export const groundlessText = (finding: Pick<Tort, 'state' | 'damage'>, t: Translate): string | null =>
  hasDamage(finding) ? null : t(`tort.groundless.${finding.state === 'withdrawn' ? 'withdrawn' : 'amended'}`)

export function moneyFacts({amount, basis, recovered, outstanding}: Standing, finding: FindingTable, t: Translate) {
  const rest = balanceOf({...finding, recovered}).outstanding
  const sums = {toReturn: finding.toReturn ?? 0, returned: finding.returned ?? 0, recovered, rest: rest ?? 0}
  const note = rest === null ? t('tort.balance.none') : t('tort.balance.beside', sums)
  const baht = (satang: number) => t('audit.baht', {amount: formatBaht(satang)})
  return [
    fact(t('tort.amount'), baht(amount), {note: t(`tort.basis.${basis ?? 'finding'}`)}),
    fact(t('tort.recovered'), baht(recovered)),
    fact(t('tort.outstanding'), baht(outstanding), {note}),
  ]
}

/** The open cases, what is due first at the top, or the closed ones, the latest at the top. */
export function tortsPage(
  {torts, closed, agencies}: {torts: Tort[]; closed: boolean; agencies: ReadonlyMap<string, Agency>},
  {lang, today, t}: PageReader,
) {
  const sum = (part: 'amount' | 'recovered' | 'outstanding') => torts.reduce((all, tort) => all + tort[part], 0)
  const late = torts.filter((tort) => isLate(tort, today)).length
  const sums = {
    count: torts.length,
    amount: sum('amount'),
    recovered: sum('recovered'),
    outstanding: sum('outstanding'),
  }
  const place = {
    ...pageHead(t('tort.many'), {label: t('followUp.board.title'), href: findingsPath}),
    lead: closed ? t('tort.list.leadClosed', sums) : t('tort.list.lead', {...sums, late}),
    tabsLabel: t('tort.many'),
    tabs: [
      {label: t('tort.list.open'), href: tortsPath, current: !closed},
      {label: t('tort.state.closed'), href: `${tortsPath}?state=closed`, current: closed},
    ],
    empty: {why: t(closed ? 'tort.list.noneClosed' : 'tort.list.none'), todo: t('tort.list.todo'), action: null},
  }
  const items = torts
    .map((tort) => ({
      href: tortPath(tort.id),
      name: tort.title,
      under: [agencies.get(tort.agencyId)?.name, groundlessText(tort, t)].filter(Boolean).join(' · '),
      next: tort.next,
      day: tort.closedOn ?? tort.due?.on ?? null,
      amount: tort.amount,
      recovered: tort.recovered,
      outstanding: tort.outstanding,
      badge: tortBadge(tort, today, t),
    }))
    .sort((one, other) => (closed ? -1 : 1) * (one.day ?? endOfTime).localeCompare(other.day ?? endOfTime))
  type Item = (typeof items)[number]
  const columns = [
    ...(closed ? [] : [{label: 'tort.list.next', of: ({next}: Item) => next && t(`tort.next.${next}`)}]),
    {
      label: closed ? 'tort.field.closedOn' : 'tort.list.dueOn',
      of: ({day}: Item) => day && formatDay(day, lang, 'short'),
      as: 'nowrap' as const,
    },
    ...(['amount', 'recovered', 'outstanding'] as const).map((part) => ({
      label: `tort.list.${part}`,
      of: (item: Item) => formatBaht(item[part]),
      as: 'number' as const,
    })),
    {label: 'followUp.column.state', of: ({badge}: Item) => badge, as: 'nowrap' as const},
  ]
  return listPage(place, 'finding.one', items, columns, t)
}

/** The panel on the page of a finding with damage. A draft or a closed one without a case only leads to its page. */
export const tortPanels: PanelsFor = async ({db, clock}, {ability}, {subject, id}, lang) => {
  const finding = subject === 'Finding' ? await findings.one(db, ability, id) : undefined
  if (!finding) return []
  const today = clock.today()
  const t = translator(lang)
  const [tort] = await tortsOf(db, ability, [id], today)
  if (!tort && !hasDamage(finding)) return []
  const next = tort?.next
    ? [
        fact(t('tort.list.next'), t(`tort.next.${tort.next}`), {
          note: tort.due && t('tort.dueWords', {day: tort.due.on, left: daysText(tort.due.on, today, t)}),
        }),
      ]
    : []
  const model = {
    href: tortPath(id),
    badge: tortBadge(tort ?? {next: 'report', due: null, caseId: null}, today, t),
    groundless: groundlessText(finding, t),
    facts: tort ? [...next, ...moneyFacts(tort, finding, t)] : [],
  }
  return [{view: 'audit/tort/_panel', model}]
}
