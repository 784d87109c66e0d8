// A permit application, made at the one-stop counter under one edition of a citizens' manual.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {PendingActionWithDueDate} from '../counter/law.ts'
import {centreHomePath} from '../matter/matter.ts'
import {nextExplanationDueDate, type PermitTimeline} from './explanations.ts'
import type {PermitManualTable, PermitRequestTable} from './tables.ts'

export const permitRequestSubject = 'PermissionRequest'
export const permitManualSubject = 'PermissionManual'

export const permitRequestsPath = `${centreHomePath}/permissions`
export const permitRequestPath = (id: string): string => `${permitRequestsPath}/requests/${id}`
export const permitDelayCorrectionPath = (id: string, delayId: string): string =>
  `${permitRequestPath(id)}/delays/${delayId}/correction`
export const manualsPath = `${permitRequestsPath}/manuals`
export const permitManualPath = (id: string): string => `${manualsPath}/${id}`
export const publicManualsPath = '/tell/manuals'

export const parseJsonStringList = (json: string): string[] => readJson<string[]>(json)

export const applicantEncryptionPurpose = (requestId: string): string => `applicant ${requestId}`

export type PermitCase = PermitTimeline & {manual: PermitManualTable}

export const hasResultLetter = ({toldOn, decision}: PermitRequestTable): boolean =>
  toldOn !== null && decision !== 'withdrawn' && decision !== 'mistaken'

export const isPermitOverdue = ({request: {state, dueOn}, today}: Pick<PermitCase, 'request' | 'today'>): boolean =>
  state === 'complete' && dueOn !== null && dueOn < today

export function listPermitDeadlines(it: PermitTimeline): PendingActionWithDueDate[] {
  const {request, law} = it
  const {state, dueOn, decidedOn, supplyBy, completeOn} = request
  const due = (what: string, dueOn: Day | null) => ({what: `permission.due.${what}`, dueOn})
  const facts = {completeOn, dueByManualOn: dueOn, decidedOn}
  if (state === 'incomplete') return [due('papers', supplyBy)]
  if (state === 'decided' && decidedOn) return [due('telling', law.dueOn('permission', facts))]
  if (state !== 'complete' || !dueOn) return []
  return [
    due('decision', law.dueOn('permission', facts)),
    ...(isPermitOverdue(it) ? [due('delay', nextExplanationDueDate(it))] : []),
  ]
}

/** The steps of an application, as its badge words them. Each follows `permission.` in a message key. */
export const permitProgressCodes = [
  ...['state.incomplete', 'state.complete', 'late', 'state.decided'],
  ...['decision.granted', 'decision.refused', 'decision.returned', 'decision.withdrawn', 'decision.mistaken'],
]

export function getPermitProgress(request: PermitRequestTable, today: Day): string {
  if (isPermitOverdue({request, today})) return 'late'
  return request.state === 'ended' ? `decision.${request.decision}` : `state.${request.state}`
}

export function permitRequestBadge(request: PermitRequestTable, today: Day, t: Translate) {
  const {state, decision} = request
  const label = t(`permission.${getPermitProgress(request, today)}`)
  if (isPermitOverdue({request, today})) return {tone: 'danger', label}
  if (state === 'ended') return {tone: decision === 'granted' ? 'good' : 'neutral', label}
  return {tone: state === 'complete' ? 'info' : 'attention', label}
}

export const manualBadge = ({state}: PermitManualTable, t: Translate) => ({
  tone: state === 'current' ? 'good' : 'neutral',
  label: t(`manual.state.${state}`),
})
