import {can, type Translate} from '#core'
import {leaveTotalOfPath, officialPath, orderPath, postName, writtenOrder} from '#modules/personnel'
import {fullName} from '#thai'
import {fact, type PageReader, pageHead} from '#web'
import type {Increase} from '../increase.ts'
import {isOrderedHere} from '../order/order.ts'
import type {ordersOfRound} from '../round/round.store.ts'
import {
  amendmentsPath,
  daysOf,
  isOfEmployees,
  linePath,
  poolPath,
  publicationPath,
  roundCrumbs,
  roundName,
} from '../round/round.ts'
import type {SalaryLineTable, SalaryPoolTable, SalaryRoundTable} from '../tables.ts'
import type {NamedLine} from './line.store.ts'
import {answersOf, reasonsOf, recordedOf, standingOf} from './line.ts'
import {reasonTexts, verdictBadge, workingOf} from './working.ts'

export type LineRead = NamedLine & {round: SalaryRoundTable; pool: SalaryPoolTable}

export const lineCrumbs = (line: LineRead, t: Translate) => [
  ...roundCrumbs(line.round, t),
  {label: line.pool.name, href: poolPath(line.roundId, line.poolId)},
  {label: fullName(line), href: linePath(line.id)},
]

const conditions = [
  ...(['monthsServed', 'monthsSuspended', 'leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedAbsenceDays'] as const),
  ...(['penaltyAboveProbation', 'criminalSentence'] as const),
]

function conditionsOf(line: LineRead, t: Translate) {
  const now = standingOf(line, line.round)
  const recorded = recordedOf(line)
  const answers: Record<string, unknown> = answersOf(line)
  return conditions.slice(0, isOfEmployees(line.round) ? 1 : undefined).map((name) => {
    const value = now[name]
    const text = typeof value === 'boolean' ? t(`salaryLine.has.${value ? 'yes' : 'no'}`) : value?.toString()
    const source = (answers[name] ?? null) === null ? 'declared' : 'answered'
    return fact(t(`salaryLine.field.${name}`), text ?? t('salaryLine.notRecorded'), {
      note: value !== null && recorded[name] === null ? t(`salaryLine.source.${source}`) : null,
    })
  })
}

type More = {
  increase: Increase
  unit: string
  orders: Awaited<ReturnType<typeof ordersOfRound>>
  editions: SalaryLineTable[]
}

export function linePage(line: LineRead, {increase, unit, orders, editions}: More, {ability, t}: PageReader) {
  const {round, id} = line
  const title = fullName(line)
  const recorded = recordedOf(line)
  const canEdit = can(ability, 'edit', 'SalaryLine', line)
  const order = orders.find((each) => each.id === line.orderId)
  const others = editions.filter((each) => each.id !== id && can(ability, 'read', 'SalaryLine', each))
  const isOpen = round.state === 'open' && line.state === 'open'
  const isCurrent = line.state === 'ordered' || (line.state === 'open' && round.state === 'ordered')
  const notes = [
    ...(line.verdict === 'unanswered' ? reasonTexts(line, t) : []),
    ...(recorded.hasMoved ? [t('salaryLine.moved', {payroll: recorded.payroll ?? 0})] : []),
    ...(line.retires ? [t('salaryLine.retiring')] : []),
    ...(line.verdict === 'elsewhere' || line.verdict === 'left' ? [t(`salaryLine.why.${line.verdict}`)] : []),
    ...(line.remark === null ? [] : [line.remark]),
  ]
  return {
    ...pageHead(
      title,
      ...(can(ability, 'read', 'SalaryRound', round)
        ? lineCrumbs(line, t).slice(0, -1)
        : [{label: t('personnel.nav.own'), href: officialPath(line.officialId)}]),
    ),
    lead: [roundName(round, t), postName(recorded), unit].filter(Boolean).join(' · '),
    badge: verdictBadge(line, t),
    state: line.state,
    verdict: line.verdict,
    increase,
    notice: {
      tone: line.verdict === 'unanswered' ? 'attention' : 'info',
      title: t(`salaryLine.state.${line.state}`, {number: (order && writtenOrder(order)) ?? ''}),
      text: null,
      items: [
        ...notes.map((text) => ({text, href: null})),
        ...(canEdit && isCurrent && line.toAmend ? [{text: t('salaryLine.toAmend.one'), href: amendmentsPath}] : []),
        ...(recorded.leaveContradictions ?? []).map((each) => ({
          text: t('leaveTotal.contradiction', {...daysOf(round), ...each}),
          href: canEdit ? leaveTotalOfPath(daysOf(round).from, line.officialId) : null,
        })),
        ...(reasonsOf(line).includes('leaveLater') ? (recorded.laterLeave ?? []) : []).map((each) => ({
          text: t('leaveTotal.later.question', each),
          href: canEdit ? leaveTotalOfPath(daysOf(round).from, line.officialId) : null,
        })),
        ...others.map((each) => ({text: t(`salaryLine.edition.${each.state}`), href: linePath(each.id)})),
      ],
    },
    working: workingOf(line, round, increase, t),
    conditions: line.verdict === 'elsewhere' ? [] : conditionsOf(line, t),
    answer: canEdit && isOpen ? `${linePath(id)}/answers` : null,
    letter:
      line.state === 'ordered' && isOrderedHere(line) && can(ability, 'read', 'SalaryLine', line)
        ? `${linePath(id)}/print`
        : null,
    more: [
      canEdit && isOpen && line.verdict === 'eligible'
        ? {label: t('salaryPool.own'), href: `${poolPath(round.id, line.poolId)}?person=${id}`, icon: 'pencil'}
        : [],
      canEdit && isCurrent
        ? {label: t('salaryLine.form.amend.title'), href: `${linePath(id)}/amendment`, icon: 'pencil'}
        : [],
      order && can(ability, 'read', 'Order', order)
        ? {label: t('order.one'), href: orderPath(order.id), icon: 'printer'}
        : [],
      canEdit ? {label: t('salaryLine.file'), href: officialPath(line.officialId), icon: 'people'} : [],
      round.publishedOn ? {label: t('salaryRound.publication'), href: publicationPath(round.id), icon: 'printer'} : [],
    ].flat(),
  }
}
