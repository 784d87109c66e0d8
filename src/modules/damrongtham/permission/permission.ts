// A permit application, made at the one-stop counter under one edition of a citizens' manual.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import type {Due} from '../counter/law.ts'
import {deskPath} from '../matter/matter.ts'
import {nextExplanationDay, type RequestTimeline} from './explanations.ts'
import type {ManualTable, RequestTable} from './tables.ts'

export const requestSubject = 'PermissionRequest'
export const manualSubject = 'PermissionManual'

export const requestsPath = `${deskPath}/permissions`
export const requestPath = (id: string): string => `${requestsPath}/requests/${id}`
export const delayCorrectionPath = (id: string, delayId: string): string =>
  `${requestPath(id)}/delays/${delayId}/correction`
export const manualsPath = `${requestsPath}/manuals`
export const manualPath = (id: string): string => `${manualsPath}/${id}`
export const publicManualsPath = '/tell/manuals'

export const listIn = (json: string): string[] => readJson<string[]>(json)

export const contactPurpose = (requestId: string): string => `applicant ${requestId}`

export type Case = RequestTimeline & {manual: ManualTable}

export const hasResultLetter = ({toldOn, decision}: RequestTable): boolean =>
  toldOn !== null && decision !== 'withdrawn' && decision !== 'mistaken'

export const isLate = ({request: {state, dueOn}, today}: Pick<Case, 'request' | 'today'>): boolean =>
  state === 'complete' && dueOn !== null && dueOn < today

export function duesOfRequest(it: RequestTimeline): Due[] {
  const {request, law} = it
  const {state, dueOn, decidedOn, supplyBy, completeOn} = request
  const due = (what: string, dueOn: Day | null) => ({what: `permission.due.${what}`, dueOn})
  const facts = {completeOn, dueByManualOn: dueOn, decidedOn}
  if (state === 'incomplete') return [due('papers', supplyBy)]
  if (state === 'decided' && decidedOn) return [due('telling', law.dueOn('permission', facts))]
  if (state !== 'complete' || !dueOn) return []
  return [
    due('decision', law.dueOn('permission', facts)),
    ...(isLate(it) ? [due('delay', nextExplanationDay(it))] : []),
  ]
}

export function requestBadge(request: RequestTable, today: Day, t: Translate) {
  const {state, decision} = request
  if (isLate({request, today})) return {tone: 'danger', label: t('permission.late')}
  if (state === 'ended')
    return {tone: decision === 'granted' ? 'good' : 'neutral', label: t(`permission.decision.${decision}`)}
  return {tone: state === 'complete' ? 'info' : 'attention', label: t(`permission.state.${state}`)}
}
