import type {Deps} from '#core'
import {conflict, type Problem} from '#lib'
import {decisionPath, proposalFor} from '#services/approvals'
import {filesFor} from '#services/files'
import {offerSigners, paperFields, requiredScans, scanChoice, wrongScans} from '#services/from-paper'
import {listRoutes} from '#services/lists'
import type {Day} from '#thai'
import {type Ctx, correctionReason, type DefinePages, field, formGroup} from '#web'
import {problemAt} from '#web/fields'
import {paths} from '../addresses.ts'
import {assertExceptable, endException, recordException, requestException} from './exception.actions.ts'
import {exceptionApproval} from './exception.paper.ts'
import {exceptionList} from './exception-list.ts'
import {assign, explain, type Part, requireResult} from './follow-up.actions.ts'
import {accountsWithRole, exceptionsOf} from './follow-up.store.ts'
import {exceptionMatter, followUpSubject, isUnderWay} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'

const one = paths.result(':id')
const optional = {optional: true} as const

const grounds = {
  justification: field.textarea(4000),
  evidence: field.textarea(2000, {help: true, rows: 2}),
  untilOn: field.plannedDay({help: true}),
}

async function load(ctx: Ctx, deps: Deps, part: Part) {
  const found = await requireResult(deps, deps.db, ctx.state.caller, String(ctx.params.id), part)
  const exceptions = found.followUp ? await exceptionsOf(deps.db, [found.followUp.id]) : []
  return {...found, exceptions, ruleTitle: found.rule.title[ctx.state.lang]}
}

type Loaded = Awaited<ReturnType<typeof load>>

const problemIf = (isWrong: unknown, name: string, key: string): Problem[] =>
  isWrong ? [problemAt(name, `resultFollowUp.problem.${key}`)] : []

export const followUpRoutes: DefinePages = (router, deps) => {
  listRoutes(router, deps, exceptionList(deps))
  const {db, clock} = deps
  const notAhead = (name: string, day?: Day | null) => problemIf(day && day > clock.today(), name, 'notYet')
  const lead = ({result, ruleTitle}: Loaded) => ({record: result.label, rule: ruleTitle})
  const version = ({followUp}: Loaded) => followUp?.version ?? 0
  const form = formGroup<Loaded>(router, deps, {
    messages: 'resultFollowUp',
    load: (ctx) => load(ctx, deps, 'answer'),
    above: ({result}, t) => [
      {label: t('compliance.result.list.title'), href: paths.results},
      {label: result.label, href: paths.result(result.id)},
    ],
  })
  form('assignment', {
    path: `${one}/assignment`,
    load: (ctx) => load(ctx, deps, 'direct'),
    lead,
    version,
    fields: {
      assigneeId: field.reference({...optional, help: true}),
      assigneeName: field.text(200, {...optional, label: 'resultFollowUp.withoutAccount', help: true}),
      assignedOn: field.actDay(),
      dueOn: field.plannedDay({...optional, help: true}),
      instruction: field.textarea(2000, {...optional, rows: 3}),
      remove: field.checkbox(),
    },
    uncheckedIf: 'remove',
    async widgets({followUp}) {
      const options = (await accountsWithRole(db, clock.today())).map(({id, name}) => ({value: id, label: name}))
      return {assigneeId: {options}, ...(!followUp?.assigneeName && {remove: null})}
    },
    values: ({followUp}) => followUp && {...followUp, assigneeName: followUp.assigneeId ? null : followUp.assigneeName},
    suggest: ({followUp}) => ({assignedOn: followUp?.assignedOn ?? clock.today()}),
    check: ({assigneeId, assigneeName, assignedOn, dueOn}) => [
      ...problemIf((assigneeId === null) === (assigneeName === null), 'assigneeId', 'oneAssignee'),
      ...notAhead('assignedOn', assignedOn),
      ...problemIf(dueOn && assignedOn && dueOn < assignedOn, 'dueOn', 'beforeAssigned'),
    ],
    run: (tx, {result}, {remove, ...input}, sent) => assign(tx, deps, result.id, remove ? null : input, sent.version),
  })
  form('explanation', {
    path: `${one}/explanation`,
    lead,
    version,
    fields: {
      explanation: field.textarea(4000, {...optional, help: true}),
      actionTaken: field.textarea(4000, optional),
      correctedOn: field.actDay({...optional, help: true}),
      files: field.files(),
      wrongScans,
      reason: field.textarea(2000, {...optional, rows: 2}),
    },
    async widgets({followUp}, t) {
      const choice = scanChoice(followUp ? await filesFor(deps, followUpSubject, followUp.id, t) : [])
      return {wrongScans: choice, ...(!choice && {reason: null})}
    },
    values: ({followUp}) => followUp,
    check: ({explanation, actionTaken, correctedOn}, {followUp}) => [
      // An existing follow-up may be saved empty, so that text entered on the wrong result can be removed.
      ...problemIf(!followUp && explanation === null && actionTaken === null, 'explanation', 'empty'),
      ...problemIf(correctedOn && actionTaken === null, 'actionTaken', 'whatWasDone'),
      ...notAhead('correctedOn', correctedOn),
    ],
    run: (tx, {result}, input, sent) => explain(tx, deps, result.id, input, sent.version),
  })
  const {route, proposedOn} = proposalFor(exceptionApproval.routes, 'resultFollowUp.field').fields
  const suggest = ({followUp, exceptions: [last]}: Loaded) => ({
    justification: last?.justification ?? followUp?.explanation,
    evidence: last?.evidence,
    route: exceptionApproval.routes[0].id,
  })
  form('exception', {
    path: `${one}/exception`,
    lead,
    suggest,
    async requireOpen({result, exceptions}) {
      assertExceptable(result, exceptions)
      if (await isSecretResult(deps, result)) throw conflict('resultFollowUp.problem.secret')
    },
    fields: {...grounds, files: field.files(), route, proposedOn},
    check: ({untilOn}) => problemIf(untilOn && untilOn < clock.today(), 'untilOn', 'passed'),
    run: (tx, {result}, input) => requestException(tx, deps, result.id, input),
    redirect: decisionPath,
    created: true,
  })
  form('fromPaper', {
    path: `${one}/exception/from-paper`,
    lead,
    suggest,
    requireOpen: ({result, exceptions}) => assertExceptable(result, exceptions),
    fields: {...grounds, ...paperFields, scans: requiredScans},
    widgets: ({result}, t, ctx) => offerSigners(deps, exceptionMatter)(result, t, ctx),
    check: ({doneOn, untilOn}) => [
      ...notAhead('doneOn', doneOn),
      ...problemIf(doneOn && untilOn && doneOn > untilOn, 'untilOn', 'afterEnd'),
    ],
    run: (tx, {result}, input) => recordException(tx, deps, result.id, input),
  })
  form('end', {
    path: `${one}/exception/end`,
    lead,
    fields: {reason: correctionReason},
    page: ({exceptions}, t) => ({
      grave: true,
      ...(exceptions.some(isUnderWay) && {title: t('resultFollowUp.withdraw')}),
    }),
    run: (tx, {result}, {reason}) => endException(tx, deps, result.id, reason),
  })
}
