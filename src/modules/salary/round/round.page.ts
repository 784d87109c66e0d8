import {can, type Translate} from '#core'
import {isLegalBasisUnconfirmed} from '#core/rules'
import {formatOrderNumber, leaveTotalsPath, orderPath, orderStatusBadge} from '#modules/personnel'
import {formatDay} from '#thai'
import {buildStageProgress, factOrDash, type PageViewerContext, pageHead, withQuery} from '#web'
import {parseEligibilityReasons} from '../line/line.ts'
import {isOrderAbandoned, isSalaryOrderIssued} from '../order/order.ts'
import {budgetTiles} from '../pool/pool.page.ts'
import type {SalaryRoundTable} from '../tables.ts'
import type {SalaryRoundDetails} from './read-round.ts'
import {
  amendmentsPath,
  isEmployeeRound,
  poolPath,
  roundBadge,
  roundName,
  roundPath,
  roundPublicationPrintPath,
  roundsCrumb,
  salaryRoundDates,
  salaryTablesPath,
} from './round.ts'

const stages = ['facts', 'rates', 'screening', 'orders', 'telling', 'done'] as const

function currentStage({round, totals, orders, unsent, isScreeningStale}: SalaryRoundDetails): (typeof stages)[number] {
  if (round.state === 'open') {
    if (totals.people.unanswered > 0) return 'facts'
    if (totals.withoutRate > 0 || totals.isOver) return 'rates'
    return round.screenedOn === null || isScreeningStale ? 'screening' : 'orders'
  }
  if (round.state === 'settled' || orders.some((order) => !isSalaryOrderIssued(order))) return 'orders'
  return round.publishedOn === null || unsent > 0 || round.sentToPayerOn === null ? 'telling' : 'done'
}

/**
 * Returns the path of the page where one kind of missing data, such as scores or leave totals, can be entered for many
 * officials at once. `reason` names what is missing. Returns null if there is no such page.
 */
function bulkAnswerPath(reason: string, {round, appraisal}: SalaryRoundDetails): string | null {
  if (['isHere', 'penaltyAboveProbation', 'criminalSentence'].includes(reason))
    return `${roundPath(round.id)}/conditions`
  if (reason === 'score') return appraisal?.href ?? `${roundPath(round.id)}/scores`
  if (['level', 'overCeiling', 'groupMaximum'].includes(reason)) return salaryTablesPath
  return ['salary', 'monthsServed', 'monthsSuspended'].includes(reason)
    ? null
    : leaveTotalsPath(salaryRoundDates(round).from)
}

/**
 * Builds the links to submit and to issue a salary round's orders. The orders are processed as a batch from the form of
 * any one of them, so one link for submitting and one for issuing are enough.
 */
function orderLinks({orders}: SalaryRoundDetails, t: Translate) {
  const step = (state: string, label: string, end: string) => {
    const order = orders.find((each) => each.state === state)
    return order ? [{label: t(label), href: `${orderPath(order.id)}/${end}`}] : []
  }
  return [...step('draft', 'order.propose.submit', 'proposal'), ...step('approved', 'order.issue.title', 'issue')]
}

function buildNextStep(read: SalaryRoundDetails, t: Translate) {
  const {round, questions, appraisal, unsent} = read
  const stage = currentStage(read)
  const path = roundPath(round.id)
  const link = (name: string, end: string) => ({label: t(`salaryRound.form.${name}.title`), href: `${path}/${end}`})
  const countByReason = new Map<string, number>()
  for (const each of questions)
    for (const reason of parseEligibilityReasons(each))
      countByReason.set(reason, (countByReason.get(reason) ?? 0) + Number(each.count))
  const links = {
    facts: [...(countByReason.has('score') ? [link('scores', 'scores')] : []), link('changes', 'changes')],
    rates: [link('propose', 'proposal')],
    screening: [
      ...(read.isScreeningStale ? [] : [{label: t('salaryRound.screenAndDraft'), href: `${path}/orders`}]),
      link('screening', 'screening'),
    ],
    orders:
      round.state === 'open'
        ? [link('settle', 'orders')]
        : [...orderLinks(read, t), ...(read.orders.some(isOrderAbandoned) ? [link('reopen', 'reopening')] : [])],
    telling: [
      link('notify', 'notification'),
      ...(round.publishedOn && appraisal?.announcedOn && !appraisal.namesPublishedOn
        ? [{label: t('salaryRound.publishNames'), href: appraisal.href}]
        : []),
      ...(unsent > 0 ? [{label: t('salaryRound.printLetters'), href: `${path}/letters/print?unsent=yes`}] : []),
      ...(round.sentToPayerOn === null ? [{label: t('salaryRound.list.payer'), href: `${path}/payer.xlsx`}] : []),
    ],
    done: [],
  }[stage]
  if (stage === 'done') return null
  return {
    title: t(`salaryRound.next.${stage}.title`),
    text:
      stage === 'screening' && read.isScreeningStale
        ? t('salaryRound.changedSinceScreening')
        : t(`salaryRound.next.${stage}.${stage === 'orders' && round.state !== 'open' ? 'drafted' : 'text'}`),
    blocks: [...countByReason].map(([reason, count]) => ({
      text: t('salaryRound.asked', {what: t(`salaryLine.asks.${reason}`), count}),
      href: bulkAnswerPath(reason, read),
    })),
    links,
  }
}

function buildMenu(round: SalaryRoundTable, hasOrders: boolean, t: Translate) {
  const path = roundPath(round.id)
  const item = (label: string, end: string, icon: string) => ({
    label: t(`salaryRound.${label}`),
    href: `${path}/${end}`,
    icon,
  })
  const list = (name: string, end: string) => ({
    ...item(name, end, 'download'),
    label: t('salaryRound.list.withTodaysNames', {list: t(`salaryRound.${name}`)}),
  })
  const form = (name: string, end: string, icon = 'pencil') => item(`form.${name}.title`, end, icon)
  const forPayer = round.orderedOn || round.sentOrders ? [list('list.payer', 'payer.xlsx'), form('payer', 'payer')] : []
  const whole = round.sentOrders ? [list('list.everybody', 'payer.xlsx?everybody=yes')] : []
  const always = [form('screening', 'screening'), list('list.dpis', 'dpis.xlsx'), ...forPayer, ...whole]
  if (round.state === 'open')
    return [
      form('conditions', 'conditions'),
      form('scores', 'scores'),
      form('changes', 'changes'),
      form('propose', 'proposal'),
      ...always,
      form('settle', 'orders'),
      ...(hasOrders ? [] : [form('remove', 'removal', 'trash')]),
    ]
  if (round.state === 'settled') return [...always, form('reopen', 'reopening')]
  return [
    ...always,
    item('printLetters', 'letters/print', 'printer'),
    form('publish', 'publication'),
    form('letters', 'letters'),
    form('reopen', 'reopening'),
  ]
}

function buildFactList(
  {round, table, unsent, numbers}: SalaryRoundDetails,
  {t, lang}: PageViewerContext,
  canEdit: boolean,
) {
  const {from, to, frozenOn} = salaryRoundDates(round)
  const day = (of: string | null) => of && formatDay(of, lang, 'long')
  const roundFact = (name: string, value: string | null, href: string | null = null, note: string | null = null) =>
    factOrDash(t(`salaryRound.${name}`), value, {href, note})
  const limits = t(
    round.limitsWrittenOn !== null && round.limitsWrittenOn < from ? 'salaryRound.limits' : 'salaryRound.noLimits',
    {
      leave: round.leaveTimesLimit ?? '–',
      late: round.lateTimesLimit ?? '–',
    },
  )
  const afterOrder = [
    roundFact('field.publishedOn', day(round.publishedOn), round.publishedOn && roundPublicationPrintPath(round.id)),
    roundFact('lettersUnsent', String(unsent)),
    roundFact('field.sentToPayerOn', day(round.sentToPayerOn)),
  ]
  return [
    roundFact('period', `${day(from)} – ${day(to)}`),
    roundFact('frozenOn', day(frozenOn)),
    roundFact('table', table?.source ?? null, table && canEdit ? `${salaryTablesPath}/${table.id}` : null),
    ...numbers.map(({name, value, certainty, href}) =>
      roundFact(
        `law.${name}`,
        value,
        canEdit ? href : null,
        t(`salaryRound.certainty.${isLegalBasisUnconfirmed(certainty) ? 'unsure' : 'sure'}`),
      ),
    ),
    ...(isEmployeeRound(round) ? [] : [roundFact('timesLimits', limits)]),
    roundFact('field.screenedOn', day(round.screenedOn), null, round.screening),
    ...(round.state === 'ordered' ? afterOrder : []),
  ]
}

export function roundPage(read: SalaryRoundDetails, reader: PageViewerContext) {
  const {round, law, pools, totals, orders} = read
  const {ability, t} = reader
  const canEdit = can(ability, 'edit', 'SalaryRound', round)
  return {
    ...pageHead(roundName(round, t), roundsCrumb(t)),
    state: round.state,
    badge: roundBadge(round, t),
    lead: t('salaryRound.summary', {...totals.people, notEligible: totals.people['not-eligible'] + totals.people.left}),
    stages: buildStageProgress(stages, currentStage(read), (name) => ({
      label: t(`salaryRound.stage.${name}`),
      on: null,
    })),
    next: canEdit ? buildNextStep(read, t) : null,
    menu: canEdit ? buildMenu(round, read.hasOrders, t) : [],
    changes: canEdit ? `${roundPath(round.id)}/changes` : null,
    toAmend: canEdit && read.toAmend > 0 ? {count: read.toAmend, href: amendmentsPath} : null,
    totals,
    tiles: budgetTiles(totals, law, t),
    pools: pools.map(({id, name, totals: {people, budget, used, remainder, withoutRate}}) => {
      const problem =
        (remainder < 0 && 'over') || (people.unanswered > 0 && 'unanswered') || (withoutRate > 0 && 'withoutRate')
      return {
        id,
        name,
        href: withQuery(poolPath(round.id, id), {verdict: problem === 'unanswered' ? problem : null}),
        people: Object.values(people).reduce((sum, count) => sum + count),
        payerList:
          canEdit && (round.orderedOn || round.sentOrders) && people.eligible + people['not-eligible'] > 0
            ? `${roundPath(round.id)}/payer.xlsx?pool=${id}`
            : null,
        budget,
        used,
        remainder,
        badge: problem
          ? {
              tone: problem === 'over' ? 'danger' : 'attention',
              label: t(`salaryPool.state.${problem}`, {count: people.unanswered}),
            }
          : null,
      }
    }),
    orders: orders.map((order) => ({
      href: can(ability, 'read', 'Order', order) ? orderPath(order.id) : null,
      subject: order.subject,
      number: formatOrderNumber(order),
      badge: orderStatusBadge(order.state, t),
    })),
    facts: buildFactList(read, reader, canEdit),
  }
}
