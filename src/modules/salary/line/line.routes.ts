import {can, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {directoryFor, orderPath} from '#modules/personnel'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {type Ctx, field, formGroup, panelsOf, type Routes, readerOf, show} from '#web'
import {amendLine} from '../amendment/amendment.actions.ts'
import {hundredths} from '../hundredths-field.ts'
import {hundredthsText, wholePercent} from '../increase.ts'
import {lawOf} from '../law.ts'
import {rework} from '../order/rework.ts'
import {increaseOfLine, termsOf} from '../pool/pool.ts'
import {assertOpen} from '../round/round.actions.ts'
import {ordersOfRound, poolsOf, roundById} from '../round/round.store.ts'
import {linePath} from '../round/round.ts'
import {lettersOf} from './letter.paper.ts'
import {answerLine} from './line.actions.ts'
import {amendmentFields, answerFields, answersIn, answerValues, fieldsLeftOut} from './line.fields.ts'
import {type LineRead, lineCrumbs, linePage} from './line.page.ts'
import {editionsOf, namedLine} from './line.store.ts'
import {answersOwnLine} from './own-line.actions.ts'

const one = linePath(':id')

/** For its official, and for whoever reads its round. */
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
    const {ability} = ctx.state.caller
    const line = await lineOf(ctx, deps)
    if (line.state !== 'ordered') throw notFound()
    await showDocument(ctx, deps, 'salary/letters', {
      ...(await lettersOf(deps, ability, line.round, [line])),
      back: linePath(line.id),
    })
  })
  const form = formGroup<LineRead>(router, deps, {
    messages: 'salaryLine',
    load: (ctx) => editableLine(ctx, deps),
    above: lineCrumbs,
  })
  form('answer', {
    path: `${one}/answers`,
    load: (ctx: Ctx) => editableLine(ctx, deps, {orOwn: true}),
    requireOpen: ({round}) => assertOpen(round),
    fields: {
      ...answerFields,
      poolId: field.reference({blank: null}),
      remark: field.textarea(500, {optional: true, rows: 2, help: true}),
    },
    adapt: (line) => fieldsLeftOut(line, line.round),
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
    // it asks for what the records lack now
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
    adapt: async (line) => ({
      ...fieldsLeftOut(line, line.round),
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
    unit: (await directoryFor(db, caller.ability)).get(line.unitId)?.label ?? '',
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
