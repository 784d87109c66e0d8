import type {Deps} from '#core'
import {conflict} from '#lib'
import {buildSubmitForApprovalForm, decisionPath} from '#services/approvals'
import {listFileViews} from '#services/files'
import {serveList} from '#services/lists'
import {
  buildScanOptions,
  commonPaperRecordFields,
  createSignerWidgets,
  mistakenlyAttachedScansField,
  requiredScansField,
} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, correctionReason, field, formGroup, type PageRouteRegistrar, translatorFor} from '#web'
import {compliancePaths} from '../addresses.ts'
import {resultHeading} from '../result-view.ts'
import {
  answerDoneBeforeRecords,
  assertMayPredateRecords,
  beforeRecordsChoices,
  describeAskedStep,
  findRecordsBeginDate,
} from './before-records.actions.ts'
import {assertCanRequestException, endException, recordPaperException, requestException} from './exception.actions.ts'
import {exceptionList} from './exception.list.ts'
import {exceptionApproval} from './exception.paper.ts'
import {
  assignResult,
  type FollowUpAccess,
  listAssigneeOptions,
  recordResultExplanation,
  requireResultAccess,
} from './follow-up.actions.ts'
import {assignmentFields, problemIf, validateAssignment} from './follow-up.fields.ts'
import {listFollowUpExceptions} from './follow-up.store.ts'
import {followUpSubject, isExceptionPending, ruleExceptionApprovalKindName} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'

const resultRoute = compliancePaths.result(':id')
const optional = {optional: true} as const

const exceptionFields = {
  justification: field.textarea(4000),
  evidence: field.textarea(2000, {help: true, rows: 2}),
  untilOn: field.plannedDay({help: true}),
}

async function load(ctx: Ctx, deps: Deps, part: FollowUpAccess) {
  const found = await requireResultAccess(deps, deps.db, ctx.state.caller, String(ctx.params.id), part)
  const exceptions = found.followUp ? await listFollowUpExceptions(deps.db, [found.followUp.id]) : []
  const {lang} = ctx.state
  const heading = resultHeading(found.rule, found.result.outcome, {lang, t: translatorFor(ctx)})
  return {...found, exceptions, heading, ruleTitle: found.rule.title[lang]}
}

type FollowUpFormData = Awaited<ReturnType<typeof load>>

export const followUpRoutes: PageRouteRegistrar = (router, deps) => {
  serveList(router, deps, exceptionList)
  const {clock} = deps
  const notAhead = (name: string, day?: Day | null) => problemIf(day && day > clock.today(), name, 'notYet')
  const lead = ({result, ruleTitle}: FollowUpFormData) => ({record: result.label, rule: ruleTitle})
  const version = ({followUp}: FollowUpFormData) => followUp?.version ?? 0
  const form = formGroup<FollowUpFormData>(router, deps, {
    messages: 'resultFollowUp',
    load: (ctx) => load(ctx, deps, 'answer'),
    above: ({result, heading}, t) => [
      {label: t('compliance.result.list.title'), href: compliancePaths.results},
      {label: heading, href: compliancePaths.result(result.id)},
    ],
  })
  form('assignment', {
    path: `${resultRoute}/assignment`,
    load: (ctx) => load(ctx, deps, 'direct'),
    lead,
    version,
    fields: {...assignmentFields, remove: field.checkbox()},
    uncheckedIf: 'remove',
    async widgets({result, followUp}) {
      const options = await listAssigneeOptions(deps, [result])
      return {assigneeId: {options}, ...(!followUp?.assigneeName && {remove: null})}
    },
    values: ({followUp}) => followUp && {...followUp, assigneeName: followUp.assigneeId ? null : followUp.assigneeName},
    suggest: ({followUp}) => ({assignedOn: followUp?.assignedOn ?? clock.today()}),
    check: (input) => validateAssignment(input, clock.today()),
    run: (tx, {result}, {remove, ...input}, sent) =>
      assignResult(tx, deps, result.id, remove ? null : input, sent.version),
  })
  form('explanation', {
    path: `${resultRoute}/explanation`,
    lead,
    version,
    fields: {
      explanation: field.textarea(4000, {...optional, help: true}),
      actionTaken: field.textarea(4000, optional),
      correctedOn: field.actDay({...optional, help: true}),
      files: field.files(),
      wrongScans: mistakenlyAttachedScansField,
      reason: field.textarea(2000, {...optional, rows: 2}),
    },
    async widgets({followUp}, t) {
      const choice = buildScanOptions(followUp ? await listFileViews(deps, followUpSubject, followUp.id, t) : [])
      return {wrongScans: choice, ...(!choice && {reason: null})}
    },
    values: ({followUp}) => followUp,
    check: ({explanation, actionTaken, correctedOn}, {followUp}) => [
      // An existing follow-up may be saved empty, so that text entered on the wrong result can be removed.
      ...problemIf(!followUp && explanation === null && actionTaken === null, 'explanation', 'empty'),
      ...problemIf(correctedOn && actionTaken === null, 'actionTaken', 'whatWasDone'),
      ...notAhead('correctedOn', correctedOn),
    ],
    run: (tx, {result}, input, sent) => recordResultExplanation(tx, deps, result.id, input, sent.version),
  })
  form('beforeRecords', {
    path: compliancePaths.beforeRecords(':id'),
    load: (ctx) => load(ctx, deps, 'direct'),
    lead: (data, t, ctx) => ({
      ...lead(data),
      day: findRecordsBeginDate(data.result) ?? clock.today(),
      step: describeAskedStep(data.rule, data.result, ctx.state.lang, t),
    }),
    version,
    requireOpen: ({result}) => assertMayPredateRecords(result),
    fields: {doneBeforeRecords: field.radios(beforeRecordsChoices, 'resultFollowUp.doneBeforeRecords', {help: true})},
    // An answer about an earlier step of the duty must not be offered for this one.
    values: ({followUp, result}) => (followUp?.answeredDueOn === result.dueOn ? followUp : undefined),
    run: (tx, {result}, {doneBeforeRecords}, sent) =>
      answerDoneBeforeRecords(tx, deps, result.id, doneBeforeRecords, sent.version),
  })
  const {route, proposedOn} = buildSubmitForApprovalForm(exceptionApproval.routes, 'resultFollowUp.field').fields
  const suggest = ({followUp, exceptions: [last]}: FollowUpFormData) => ({
    justification: last?.justification ?? followUp?.explanation,
    evidence: last?.evidence,
    route: exceptionApproval.routes[0].id,
  })
  form('exception', {
    path: `${resultRoute}/exception`,
    lead,
    suggest,
    async requireOpen({result, exceptions}) {
      assertCanRequestException(result, exceptions)
      if (await isSecretResult(deps, result)) throw conflict('resultFollowUp.problem.secret')
    },
    fields: {...exceptionFields, files: field.files(), route, proposedOn},
    check: ({untilOn}) => problemIf(untilOn && untilOn < clock.today(), 'untilOn', 'passed'),
    run: (tx, {result}, input) => requestException(tx, deps, result.id, input),
    redirect: decisionPath,
    created: true,
  })
  form('fromPaper', {
    path: `${resultRoute}/exception/from-paper`,
    lead,
    suggest,
    requireOpen: ({result, exceptions}) => assertCanRequestException(result, exceptions),
    fields: {...exceptionFields, ...commonPaperRecordFields, scans: requiredScansField},
    widgets: ({result}, t, ctx) => createSignerWidgets(deps, ruleExceptionApprovalKindName)(result, t, ctx),
    check: ({doneOn, untilOn}) => [
      ...notAhead('doneOn', doneOn),
      ...problemIf(doneOn && untilOn && doneOn > untilOn, 'untilOn', 'afterEnd'),
    ],
    run: (tx, {result}, input) => recordPaperException(tx, deps, result.id, input),
  })
  form('end', {
    path: `${resultRoute}/exception/end`,
    lead,
    fields: {reason: correctionReason},
    page: ({exceptions}, t) => ({
      grave: true,
      ...(exceptions.some(isExceptionPending) && {title: t('resultFollowUp.withdraw')}),
    }),
    run: (tx, {result}, {reason}) => endException(tx, deps, result.id, reason),
  })
}
