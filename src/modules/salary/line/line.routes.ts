import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {
  formatOrderNumber,
  formatPositionName,
  officialLeaveTotalPath,
  officialPath,
  orderPath,
  unitDirectory,
} from '#modules/personnel'
import {showDocument, signerNote} from '#services/documents'
import {loadTimeline} from '#services/history'
import {fullName} from '#thai'
import {
  type Ctx,
  factOrDash,
  field,
  formGroup,
  getPageViewerContext,
  loadRecordPanels,
  type PageViewerContext,
  pageHead,
  type Routes,
  show,
} from '#web'
import {amendSalaryLine} from '../amendment/amendment.actions.ts'
import {twoDecimalNumberField} from '../hundredths-field.ts'
import {formatHundredthsAsDecimal, hundredPercentInBasisPoints, type SalaryIncrease} from '../increase.ts'
import {loadSalaryLaw} from '../law.ts'
import {belongsInProvincialSalaryOrder} from '../order/order.ts'
import {recalculateSalaryLines} from '../order/recalculate.ts'
import {getSalaryLineIncrease, parsePoolRatesAndReserve} from '../pool/pool.ts'
import {assertSalaryRoundOpen} from '../round/round.actions.ts'
import {listRoundPools, ordersOfRound, roundById} from '../round/round.store.ts'
import {
  amendmentsPath,
  isEmployeeRound,
  poolPath,
  roundCrumbs,
  roundName,
  roundPublicationPrintPath,
  salaryLinePath,
  salaryRoundDates,
} from '../round/round.ts'
import type {SalaryLineTable, SalaryPoolTable, SalaryRoundTable} from '../tables.ts'
import {describeEligibilityReasons, describeIncreaseCalculation, eligibilityVerdictBadge} from './calculation-steps.ts'
import {amendmentWarnings, buildSalaryLetters} from './letter.paper.ts'
import {mustEnterOwnEligibilityAnswers, saveEligibilityAnswers} from './line.actions.ts'
import {
  amendmentFields,
  buildEligibilityFormValues,
  getOmittedEligibilityFields,
  pickEligibilityAnswers,
  salaryEligibilityFields,
} from './line.fields.ts'
import {findSalaryLineWithNames, listSalaryLineVersions, type SalaryLineWithNames} from './line.store.ts'
import {
  mergeSalaryEligibilityData,
  parseEligibilityAnswers,
  parseEligibilityReasons,
  parseSalaryFactsFromPersonnelFile,
} from './line.ts'
import {hasCorrectableScore, listScoreOverwriteConfirmations} from './typed-score.actions.ts'

type LoadedLine = SalaryLineWithNames & {round: SalaryRoundTable; pool: SalaryPoolTable}

const lineCrumbs = (line: LoadedLine, t: Translate) => [
  ...roundCrumbs(line.round, t),
  {label: line.pool.name, href: poolPath(line.roundId, line.poolId)},
  {label: fullName(line), href: salaryLinePath(line.id)},
]

const conditions = [
  ...(['monthsServed', 'monthsSuspended', 'leaveDays', 'leaveTimes', 'lateTimes', 'unexcusedAbsenceDays'] as const),
  ...(['penaltyAboveProbation', 'criminalSentence'] as const),
]

function describeConditions(line: LoadedLine, t: Translate) {
  const now = mergeSalaryEligibilityData(line, line.round)
  const recorded = parseSalaryFactsFromPersonnelFile(line)
  const answers: Record<string, unknown> = parseEligibilityAnswers(line)
  return conditions.slice(0, isEmployeeRound(line.round) ? 1 : undefined).map((name) => {
    const value = now[name]
    const text = typeof value === 'boolean' ? t(`salaryLine.has.${value ? 'yes' : 'no'}`) : value?.toString()
    const source = (answers[name] ?? null) === null ? 'declared' : 'answered'
    return factOrDash(t(`salaryLine.field.${name}`), text ?? null, {
      note: value !== null && recorded[name] === null ? t(`salaryLine.source.${source}`) : null,
    })
  })
}

type LinePageDetails = {
  increase: SalaryIncrease
  unit: string
  orders: Awaited<ReturnType<typeof ordersOfRound>>
  editions: SalaryLineTable[]
}

function linePage(
  line: LoadedLine,
  {increase, unit, orders, editions}: LinePageDetails,
  {ability, t}: PageViewerContext,
) {
  const {round, id} = line
  const title = fullName(line)
  const recorded = parseSalaryFactsFromPersonnelFile(line)
  const canEdit = can(ability, 'edit', 'SalaryLine', line)
  const order = orders.find((each) => each.id === line.orderId)
  const others = editions.filter((each) => each.id !== id && can(ability, 'read', 'SalaryLine', each))
  const isOpen = round.state === 'open' && line.state === 'open'
  const isCurrent = line.state === 'ordered' || (line.state === 'open' && round.state === 'ordered')
  const notes = [
    ...(line.verdict === 'unanswered' ? describeEligibilityReasons(line, t) : []),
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
    lead: [roundName(round, t), formatPositionName(recorded), unit].filter(Boolean).join(' · '),
    badge: eligibilityVerdictBadge(line, t),
    state: line.state,
    verdict: line.verdict,
    increase,
    notice: {
      tone: line.verdict === 'unanswered' ? 'attention' : 'info',
      title: t(`salaryLine.state.${line.state}`, {number: (order && formatOrderNumber(order)) ?? ''}),
      text: null,
      items: [
        ...notes.map((text) => ({text, href: null})),
        ...(canEdit && isCurrent && line.toAmend ? [{text: t('salaryLine.toAmend.one'), href: amendmentsPath}] : []),
        ...(recorded.leaveContradictions ?? []).map((each) => ({
          text: t('leaveTotal.contradiction', {...salaryRoundDates(round), ...each}),
          href: canEdit ? officialLeaveTotalPath(salaryRoundDates(round).from, line.officialId) : null,
        })),
        ...(parseEligibilityReasons(line).includes('leaveLater') ? (recorded.laterLeave ?? []) : []).map((each) => ({
          text: t('leaveTotal.later.question', each),
          href: canEdit ? officialLeaveTotalPath(salaryRoundDates(round).from, line.officialId) : null,
        })),
        ...others.map((each) => ({text: t(`salaryLine.edition.${each.state}`), href: salaryLinePath(each.id)})),
      ],
    },
    working: describeIncreaseCalculation(line, round, increase, t),
    conditions: line.verdict === 'elsewhere' ? [] : describeConditions(line, t),
    answer: canEdit && isOpen ? `${salaryLinePath(id)}/answers` : null,
    letter:
      line.state === 'ordered' && belongsInProvincialSalaryOrder(line) && can(ability, 'read', 'SalaryLine', line)
        ? `${salaryLinePath(id)}/print`
        : null,
    more: [
      canEdit && isOpen && line.verdict === 'eligible'
        ? {label: t('salaryPool.own'), href: `${poolPath(round.id, line.poolId)}?person=${id}`, icon: 'pencil'}
        : [],
      canEdit && isCurrent
        ? {label: t('salaryLine.form.amend.title'), href: `${salaryLinePath(id)}/amendment`, icon: 'pencil'}
        : [],
      order && can(ability, 'read', 'Order', order)
        ? {label: t('order.one'), href: orderPath(order.id), icon: 'printer'}
        : [],
      canEdit ? {label: t('salaryLine.file'), href: officialPath(line.officialId), icon: 'people'} : [],
      round.publishedOn
        ? {label: t('salaryRound.publication'), href: roundPublicationPrintPath(round.id), icon: 'printer'}
        : [],
    ].flat(),
  }
}

const lineRoute = salaryLinePath(':id')

/** Loads the salary line named in the URL. Only the line's official and users who may read its round have access. */
async function loadLine(ctx: Ctx, {db}: Deps): Promise<LoadedLine> {
  const {ability} = ctx.state.caller
  const line = await findSalaryLineWithNames(db, String(ctx.params.id))
  const round = line && (await roundById(db, line.roundId))
  const pool = line && (await listRoundPools(db, line.roundId)).find(({id}) => id === line.poolId)
  if (!line || !round || !pool) throw notFound()
  const isOwn = line.officialId === ctx.state.caller.actor.officialId && can(ability, 'read', 'SalaryLine', line)
  if (!isOwn && !can(ability, 'read', 'SalaryRound', round)) throw notFound()
  return {...line, round, pool}
}

const isOwnToAnswer = ({state}: Ctx, {db, clock}: Deps, line: LoadedLine) =>
  mustEnterOwnEligibilityAnswers({...state.caller, db, today: clock.today()}, line)

async function editableLine(ctx: Ctx, deps: Deps, {orOwn = false} = {}): Promise<LoadedLine> {
  const line = await loadLine(ctx, deps)
  const {ability} = ctx.state.caller
  if (!can(ability, 'edit', 'SalaryRound', line.round)) throw forbidden()
  if (can(ability, 'edit', 'SalaryLine', line) || (orOwn && (await isOwnToAnswer(ctx, deps, line)))) return line
  throw forbidden('salaryLine.problem.own')
}

export function salaryLineRoutes(router: Routes, deps: Deps): void {
  router.get(lineRoute, (ctx) => showLine(ctx, deps))
  router.get(`${lineRoute}/print`, async (ctx) => {
    const line = await loadLine(ctx, deps)
    if (line.state !== 'ordered') throw notFound()
    const {ability, t} = getPageViewerContext(ctx, deps)
    const warnings = can(ability, 'edit', 'SalaryRound', line.round) ? amendmentWarnings([line]) : []
    const notes = warnings.map((warning) => signerNote(t, warning))
    const model = {...(await buildSalaryLetters(deps, line.round, [line])), back: salaryLinePath(line.id)}
    await showDocument(ctx, deps, 'salary/letters', model, notes)
  })
  const form = formGroup<LoadedLine>(router, deps, {
    messages: 'salaryLine',
    load: (ctx) => editableLine(ctx, deps),
    above: lineCrumbs,
  })
  const leftOut = async (line: LoadedLine, {state}: Ctx) =>
    getOmittedEligibilityFields(line, line.round, await hasCorrectableScore(deps.db, state.caller.ability, line))
  form('answer', {
    path: `${lineRoute}/answers`,
    load: (ctx: Ctx) => editableLine(ctx, deps, {orOwn: true}),
    requireOpen: ({round}) => assertSalaryRoundOpen(round),
    fields: {
      ...salaryEligibilityFields,
      poolId: field.reference({blank: null}),
      remark: field.textarea(500, {optional: true, rows: 2, help: true}),
    },
    adapt: leftOut,
    questions: (line, input, {state}) =>
      listScoreOverwriteConfirmations(deps.db, state.caller.ability, line, pickEligibilityAnswers(input)),
    widgets: async ({roundId}) => ({
      poolId: {options: (await listRoundPools(deps.db, roundId)).map(({id, name}) => ({value: id, label: name}))},
    }),
    values: (line) => ({...buildEligibilityFormValues(line), remark: line.remark}),
    version: ({version}) => version,
    run: (tx, {id, roundId}, {poolId, remark, ...input}, {version}) =>
      saveEligibilityAnswers(
        tx,
        deps,
        {id, roundId, version},
        {answers: pickEligibilityAnswers(input), poolId, remark},
      ),
  })
  form('amend', {
    path: `${lineRoute}/amendment`,
    // Recalculate this official's salary line from the current records, so that the form asks for the information that
    // is still missing.
    async load(ctx: Ctx) {
      const line = await editableLine(ctx, deps)
      const [now] = await recalculateSalaryLines(deps, deps.db, line.round, [line])
      return {...line, recorded: now?.line.recorded ?? line.recorded}
    },
    requireOpen({round}) {
      if (round.orderedOn === null) throw conflict('salaryLine.problem.notOrdered')
    },
    fields: {
      ...salaryEligibilityFields,
      ownPercent: twoDecimalNumberField(hundredPercentInBasisPoints, {help: true}),
      ...amendmentFields,
    },
    questions: (line, input, {state}) =>
      listScoreOverwriteConfirmations(deps.db, state.caller.ability, line, pickEligibilityAnswers(input)),
    adapt: async (line, ctx) => ({
      ...(await leftOut(line, ctx)),
      ownPercent: twoDecimalNumberField((await loadSalaryLaw(deps, deps.db, line.round)).most, {help: true}),
    }),
    values: (line) => ({
      ...buildEligibilityFormValues(line),
      ownPercent: line.ownPercent === null ? '' : formatHundredthsAsDecimal(line.ownPercent),
    }),
    run: (tx, line, {ownPercent, remark, funding, ...input}) =>
      amendSalaryLine(tx, deps, line, {answers: pickEligibilityAnswers(input), ownPercent, remark, funding}),
    redirect: orderPath,
  })
}

async function showLine(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {caller, lang} = ctx.state
  const line = await loadLine(ctx, deps)
  const more = {
    increase: getSalaryLineIncrease(
      line,
      parsePoolRatesAndReserve(line.pool).rates,
      await loadSalaryLaw(deps, db, line.round),
    ),
    unit: (await unitDirectory(db)).get(line.unitId)?.label ?? '',
    orders: await ordersOfRound(db, line.roundId),
    editions: await listSalaryLineVersions(db, line),
  }
  const answersOwn = line.round.state === 'open' && (await isOwnToAnswer(ctx, deps, line))
  const canEdit = answersOwn || can(caller.ability, 'edit', 'SalaryLine', line)
  show(ctx, deps, 'salary/line', {
    ...linePage(line, more, getPageViewerContext(ctx, deps)),
    ...(answersOwn && {answer: `${salaryLinePath(line.id)}/answers`}),
    panels: canEdit ? await loadRecordPanels(deps, caller, {subject: 'SalaryLine', id: line.id}, lang) : [],
    history: canEdit ? (await loadTimeline(deps, caller, 'SalaryLine', line.id, lang)).events : [],
  })
}
