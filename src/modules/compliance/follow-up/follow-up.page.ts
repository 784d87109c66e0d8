import {type Caller, type Deps, translator} from '#core'
import {decisionPath, findVisibleDecision, listRecordDecisions} from '#services/approvals'
import {listFileViewsForUser} from '#services/files'
import {loadTimeline} from '#services/history'
import {comparisonPanels} from '#services/signatures'
import {type Day, formatDay, type Lang} from '#thai'
import {loadRecordPanels} from '#web'
import {compliancePaths} from '../addresses.ts'
import type {ResultRow} from '../result-list.store.ts'
import {findRecordsBeginDate} from './before-records.actions.ts'
import {findingFromResultsHref, listFindingsOfResult} from './finding.store.ts'
import {findResultFollowUp, loadFollowUpsWithProgress} from './follow-up.store.ts'
import {
  canHaveException,
  canManageFollowUp,
  exceptionSubject,
  followUpSubject,
  isAssignee,
  isExceptionInForce,
  isExceptionPending,
  resultSubject,
} from './follow-up.ts'
import {isSecretResult} from './record.store.ts'
import type {ResultExceptionTable} from './tables.ts'

/**
 * Builds the follow-up section of a compliance result's page: its assignment, explanation and exceptions, and the
 * actions that the user may take.
 */
export async function buildResultFollowUpView(deps: Deps, caller: Caller, result: ResultRow, lang: Lang) {
  const {db} = deps
  const t = translator(lang)
  const today = deps.clock.today()
  const stored = await findResultFollowUp(db, result)
  const [followUp] = await loadFollowUpsWithProgress(db, stored ? [stored] : [])
  const exceptions = followUp?.exceptions ?? []
  const holding = exceptions.find((each) => isExceptionInForce(each, today))
  const isSecret = await isSecretResult(deps, result)
  const directs = canManageFollowUp(deps.modules, caller.ability, result)
  const answers = directs || isAssignee(caller, followUp)
  const excepts = answers && canHaveException(result) && !exceptions.some(({state}) => state === 'proposed')
  const isAsked = exceptions.some(isExceptionPending)
  const link = (isShown: unknown, key: string, end: string, icon: string) =>
    isShown ? [{label: t(`resultFollowUp.${key}`), href: `${compliancePaths.result(result.id)}/${end}`, icon}] : []
  return {
    exceptedUntil: result.outcome === 'breached' ? (holding?.untilOn ?? null) : null,
    followUp: {
      actions: [
        ...link(directs && findRecordsBeginDate(result), 'form.beforeRecords.title', 'before-records', 'question'),
        ...link(directs, 'form.assignment.title', 'assignment', 'user'),
        ...link(answers, 'form.explanation.title', 'explanation', 'pencil'),
      ],
      menu: [
        ...link(excepts && !isSecret, 'form.exception.title', 'exception', 'flag'),
        ...link(excepts, 'form.fromPaper.title', 'exception/from-paper', 'file'),
        ...link(answers && (isAsked || holding), isAsked ? 'withdraw' : 'form.end.title', 'exception/end', 'close'),
      ],
      makeFinding:
        result.outcome === 'breached' && !isSecret ? findingFromResultsHref(caller.ability, [['id', result.id]]) : null,
      facts: followUp ? buildDetailRows(followUp, followUpFacts, lang) : [],
      exceptions: await Promise.all(exceptions.map((each) => exceptionModel(deps, caller, each, lang))),
      findings: await listFindingsOfResult(deps, caller.ability, result),
      files: followUp
        ? await listFileViewsForUser(deps, caller.ability, {subject: followUpSubject, id: followUp.id}, t)
        : [],
      panels: [
        ...(await comparisonPanels(deps, caller, {subject: resultSubject, id: result.id}, lang)),
        ...(followUp ? await loadRecordPanels(deps, caller, {subject: followUpSubject, id: followUp.id}, lang) : []),
      ],
      history: followUp ? (await loadTimeline(deps, caller, followUpSubject, followUp.id, lang)).events : [],
    },
  }
}

const followUpFacts = [
  'assigneeName',
  'assignedOn',
  'dueOn',
  'instruction',
  'explanation',
  'actionTaken',
  'correctedOn',
  'settledOn',
] as const
const exceptionFacts = ['justification', 'evidence', 'approver', 'approvedOn', 'untilOn', 'revokedOn'] as const

const buildDetailRows = <Name extends string>(
  row: Record<NoInfer<Name>, string | null>,
  names: readonly Name[],
  lang: Lang,
) =>
  names.flatMap((name) => {
    const value = row[name]
    const label = translator(lang)(`resultFollowUp.field.${name}`)
    return value === null ? [] : [{name, label, value: name.endsWith('On') ? formatDay(value, lang, 'short') : value}]
  })

const exceptionStateOnDate = (exception: ResultExceptionTable, day: Day) =>
  exception.state === 'approved' && !isExceptionInForce(exception, day) ? 'ended' : exception.state

async function exceptionModel({db, clock}: Deps, {ability}: Caller, exception: ResultExceptionTable, lang: Lang) {
  const state = exceptionStateOnDate(exception, clock.today())
  const [request] = await listRecordDecisions(db, exceptionSubject, exception.id)
  const tone = state === 'approved' ? 'info' : isExceptionPending(exception) ? 'attention' : 'neutral'
  return {
    state,
    badge: {tone, label: translator(lang)(`resultFollowUp.state.${state}`)},
    facts: buildDetailRows(exception, exceptionFacts, lang),
    request: request && (await findVisibleDecision(db, ability, request.id)) ? decisionPath(request.id) : null,
  }
}
