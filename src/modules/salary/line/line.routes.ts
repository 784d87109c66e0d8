import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {leaveTotalOfPath, officialPath, orderPath, postName, unitDirectory, writtenOrder} from '#modules/personnel'
import {showDocument, signerNote} from '#services/documents'
import {timelineFor} from '#services/history'
import {fullName} from '#thai'
import {type Ctx, fact, field, formGroup, type PageReader, pageHead, panelsOf, type Routes, readerOf, show} from '#web'
import {amendLine} from '../amendment/amendment.actions.ts'
import {hundredths} from '../hundredths-field.ts'
import {hundredthsText, type Increase, wholePercent} from '../increase.ts'
import {lawOf} from '../law.ts'
import {isOrderedHere} from '../order/order.ts'
import {rework} from '../order/rework.ts'
import {increaseOfLine, termsOf} from '../pool/pool.ts'
import {assertOpen} from '../round/round.actions.ts'
import {ordersOfRound, poolsOf, roundById} from '../round/round.store.ts'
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
import {amendmentWarnings, lettersOf} from './letter.paper.ts'
import {answerLine, answersOwnLine} from './line.actions.ts'
import {amendmentFields, answerFields, answersIn, answerValues, fieldsLeftOut} from './line.fields.ts'
import {editionsOf, type NamedLine, namedLine} from './line.store.ts'
import {answersOf, reasonsOf, recordedOf, standingOf} from './line.ts'
import {hasCorrectableScore, scoreQuestions} from './typed-score.actions.ts'
import {reasonTexts, verdictBadge, workingOf} from './working.ts'

type LineRead = NamedLine & {round: SalaryRoundTable; pool: SalaryPoolTable}

const lineCrumbs = (line: LineRead, t: Translate) => [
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

function linePage(line: LineRead, {increase, unit, orders, editions}: More, {ability, t}: PageReader) {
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
    ...(line.verdict === 'elsewhere' || line.verdict === 'left'
      ? [t(recorded.servedElsewhere ? 'salaryLine.servedElsewhere' : `salaryLine.why.${line.verdict}`)]
      : []),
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

const one = linePath(':id')

/** Loads the salary line named in the URL. Only the line's official and users who may read its round have access. */
async function lineOf(ctx: Ctx, {db}: Deps): Promise<LineRead> {
  const {ability} = ctx.state.caller
  const line = await namedLine(db, String(ctx.params.id))
  const round = line && (await roundById(db, line.roundId))
  const pool = line && (await poolsOf(db, line.roundId)).find(({id}) => id === line.poolId)
  if (!line || !round || !pool) throw notFound()
  const isOwn = line.officialId === ctx.state.caller.actor.officialId && can(ability, 'read', 'SalaryLine', line)
  if (!isOwn && !can(ability, 'read', 'SalaryRound', round)) throw notFound()
  return {...line, round, pool}
}

const isOwnToAnswer = ({state}: Ctx, {db, clock}: Deps, line: LineRead) =>
  answersOwnLine({...state.caller, db, today: clock.today()}, line)

async function editableLine(ctx: Ctx, deps: Deps, {orOwn = false} = {}): Promise<LineRead> {
  const line = await lineOf(ctx, deps)
  const {ability} = ctx.state.caller
  if (!can(ability, 'edit', 'SalaryRound', line.round)) throw forbidden()
  if (can(ability, 'edit', 'SalaryLine', line) || (orOwn && (await isOwnToAnswer(ctx, deps, line)))) return line
  throw forbidden('salaryLine.problem.own')
}

export function salaryLineRoutes(router: Routes, deps: Deps): void {
  router.get(one, (ctx) => showLine(ctx, deps))
  router.get(`${one}/print`, async (ctx) => {
    const line = await lineOf(ctx, deps)
    if (line.state !== 'ordered') throw notFound()
    const {ability, t} = readerOf(ctx, deps)
    const warnings = can(ability, 'edit', 'SalaryRound', line.round) ? amendmentWarnings([line]) : []
    const notes = warnings.map((warning) => signerNote(t, warning))
    const model = {...(await lettersOf(deps, line.round, [line])), back: linePath(line.id)}
    await showDocument(ctx, deps, 'salary/letters', model, notes)
  })
  const form = formGroup<LineRead>(router, deps, {
    messages: 'salaryLine',
    load: (ctx) => editableLine(ctx, deps),
    above: lineCrumbs,
  })
  const leftOut = async (line: LineRead, {state}: Ctx) =>
    fieldsLeftOut(line, line.round, await hasCorrectableScore(deps.db, state.caller.ability, line))
  form('answer', {
    path: `${one}/answers`,
    load: (ctx: Ctx) => editableLine(ctx, deps, {orOwn: true}),
    requireOpen: ({round}) => assertOpen(round),
    fields: {
      ...answerFields,
      poolId: field.reference({blank: null}),
      remark: field.textarea(500, {optional: true, rows: 2, help: true}),
    },
    adapt: leftOut,
    questions: (line, input, {state}) => scoreQuestions(deps.db, state.caller.ability, line, answersIn(input)),
    widgets: async ({roundId}) => ({
      poolId: {options: (await poolsOf(deps.db, roundId)).map(({id, name}) => ({value: id, label: name}))},
    }),
    values: (line) => ({...answerValues(line), remark: line.remark}),
    version: ({version}) => version,
    run: (tx, {id, roundId}, {poolId, remark, ...input}, {version}) =>
      answerLine(tx, deps, {id, roundId, version}, {answers: answersIn(input), poolId, remark}),
  })
  form('amend', {
    path: `${one}/amendment`,
    // The records are read again, so that the form asks for the facts that are missing now.
    async load(ctx: Ctx) {
      const line = await editableLine(ctx, deps)
      const [now] = await rework(deps, deps.db, line.round, [line])
      return {...line, recorded: now?.line.recorded ?? line.recorded}
    },
    requireOpen({round}) {
      if (round.orderedOn === null) throw conflict('salaryLine.problem.notOrdered')
    },
    fields: {
      ...answerFields,
      ownPercent: hundredths(wholePercent, {help: true}),
      ...amendmentFields,
    },
    questions: (line, input, {state}) => scoreQuestions(deps.db, state.caller.ability, line, answersIn(input)),
    adapt: async (line, ctx) => ({
      ...(await leftOut(line, ctx)),
      ownPercent: hundredths((await lawOf(deps, deps.db, line.round)).most, {help: true}),
    }),
    values: (line) => ({
      ...answerValues(line),
      ownPercent: line.ownPercent === null ? '' : hundredthsText(line.ownPercent),
    }),
    run: (tx, line, {ownPercent, remark, funding, ...input}) =>
      amendLine(tx, deps, line, {answers: answersIn(input), ownPercent, remark, funding}),
    redirect: orderPath,
  })
}

async function showLine(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {caller, lang} = ctx.state
  const line = await lineOf(ctx, deps)
  const more = {
    increase: increaseOfLine(line, termsOf(line.pool).rates, await lawOf(deps, db, line.round)),
    unit: (await unitDirectory(db)).get(line.unitId)?.label ?? '',
    orders: await ordersOfRound(db, line.roundId),
    editions: await editionsOf(db, line),
  }
  const answersOwn = line.round.state === 'open' && (await isOwnToAnswer(ctx, deps, line))
  const keeps = answersOwn || can(caller.ability, 'edit', 'SalaryLine', line)
  show(ctx, deps, 'salary/line', {
    ...linePage(line, more, readerOf(ctx, deps)),
    ...(answersOwn && {answer: `${linePath(line.id)}/answers`}),
    panels: keeps ? await panelsOf(deps, caller, {subject: 'SalaryLine', id: line.id}, lang) : [],
    history: keeps ? (await timelineFor(deps, caller, 'SalaryLine', line.id, lang)).events : [],
  })
}
