import {type Abilities, approverOffices, type DefineAbilities, type Office} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'
import {
  deniedDocketApprovalRequestsKey,
  docketAssignmentTypesKey,
  expiredDocketAssignmentsKey,
  managedDocketApprovalRequestsKey,
} from './actor-links.ts'
import {
  caseManagerRoles,
  chainOfCommandRoles,
  disciplineDocumentType,
  docketSubject,
  fallbackCaseManagerRole,
} from './docket/docket.ts'
import {giftAbilities} from './gift/gift.ts'
import {interestAbilities} from './interest/interest.ts'
import {agendaExclusionAbilities} from './resolution/agenda-exclusions.ts'

declare module '#core' {
  interface Permissions {
    /**
     * The permissions for dockets (disciplinary case files). `count` lets a user see the public statistics. `tally`
     * lets a user see exact statistics of the dockets that they can read. `review` lets a user read a docket that has
     * an alert.
     */
    Docket: 'read' | 'review' | 'enter' | 'count' | 'tally' | 'reinstate' | 'inquire' | 'edit' | 'assign'
    /**
     * The actions that a user can gain by being assigned to a docket. `assign` is the exception and is never gained
     * this way. It is listed only because the access check tests each action on both `Docket` and `DocketDuty`.
     */
    DocketDuty: 'read' | 'inquire' | 'edit' | 'assign'
    /**
     * `Accused` is declared so that compliance rules can refer to accused people. It has no actions, because access to
     * an accused person's record follows from access to the docket.
     */
    Accused: never
    DocketBar: 'heed'
    Gift: 'read' | 'report' | 'settle' | 'record' | 'decide'
    GiftPolicy: 'read' | 'inspect' | 'propose'
    Interest: 'read' | 'declare' | 'list' | 'correct'
    PostChange: 'read' | 'correct' | 'declare' | 'list' | 'notify' | 'waive'
  }
}

/**
 * The actions that each type of assignment grants. `inquire` covers an inquiry committee's steps, and `edit` all other
 * steps. None grants `assign`, which manages assignments and access bars.
 */
const actionsByDuty = {
  officer: ['read', 'inquire', 'edit'],
  investigator: ['read', 'inquire'],
  reader: ['read'],
} as const

/**
 * Defines access to dockets. A docket is open to its case manager (`desk`), to the people assigned to it and, once
 * submitted, to whoever holds the governor's disciplinary power. An access bar overrides all of these. Assignments and
 * bars are database rows, so always check access through `docket/access.store.ts`, never with `can` or `visible` alone.
 */
export const abilities: DefineAbilities = (define) => {
  const {actor, allow, provinces, tied} = define
  if (actor.kind !== 'account') return
  const {accountId, officialId} = actor
  const entering = provinces('hr-head', 'hr-officer', 'head-of-office')
  allow('enter', docketSubject, {unitId: {$in: entering}})
  allow('count', docketSubject, {unitId: {$in: provinces(...caseManagerRoles, 'auditor')}})
  allow('tally', docketSubject, {
    unitId: {$in: [...provinces(...chainOfCommandRoles), ...provincesWithDisciplinaryPower(define)]},
  })
  for (const desk of caseManagerRoles)
    allow(['read', 'inquire', 'edit', 'assign'], docketSubject, {desk, unitId: {$in: provinces(desk)}})
  allow('read', docketSubject, {unitId: {$in: provincesWithDisciplinaryPower(define)}, state: {$ne: 'received'}})
  // When a docket raises an alert, only the governor may open the docket to review it. The chief auditor sees just the
  // alert's date, and nothing at all if the docket is about them.
  allow('review', docketSubject, {unitId: {$in: provinces('governor')}})
  // A case manager can withdraw a docket without anyone's approval. As a safeguard, users with disciplinary authority
  // and the fallback case manager may read and reinstate withdrawn dockets.
  const reviewing = [...provincesWithDisciplinaryPower(define), ...provinces(fallbackCaseManagerRole)]
  allow(['read', 'reinstate'], docketSubject, {unitId: {$in: reviewing}, state: 'withdrawn'})
  const inForce = {endedOn: null, restedOn: null, id: {$nin: tied(expiredDocketAssignmentsKey)}}
  // A user who creates a docket becomes its case officer during that HTTP request, after permissions were built.
  // Everyone who may create dockets therefore gets the case officer's permission rule in advance.
  for (const duty of new Set([...tied(docketAssignmentTypesKey), ...(entering.length > 0 ? ['officer'] : [])]))
    allow(actionsByDuty[duty as keyof typeof actionsByDuty], 'DocketDuty', {accountId, duty, ...inForce})
  allow('heed', 'DocketBar', {$or: [{accountId}, ...(officialId ? [{officialId}] : [])], liftedReason: null})
  approvalAbilities(define)
  if (define.has(...caseManagerRoles)) allow('read', 'Reading', {subject: {$in: [docketSubject, 'DocketStep']}})
  if (define.has('hr-head', 'hr-officer')) {
    allow('read', 'Reading', {subject: {$in: ['Gift', 'PostChange']}})
    allow('read', 'Reading', {type: 'integrity.gifts.exported'})
  }
  agendaExclusionAbilities(define)
  giftAbilities(define)
  interestAbilities(define)
  if (!actor.token) return
  // API tokens get no access to dockets, not even through the pages of other modules.
  for (const subject of [docketSubject, 'DocketDuty'] as const) define.forbid('manage', subject)
  for (const subject of ['Decision', 'DecisionStep'] as const)
    define.forbid('manage', subject, {matter: disciplineDocumentType})
}

/**
 * Lists the provinces in which the user may exercise the disciplinary authority of a position, such as governor. A
 * general delegation to sign all document types does not include that authority.
 */
const provincesWithDisciplinaryPower = ({provinces, mandates}: Abilities, of: Office = 'governor'): string[] => [
  ...provinces(of),
  ...mandates().flatMap(({mandate: {office, kind, matters}, provinces}) =>
    office === of && (matters?.includes(disciplineDocumentType) ?? kind !== 'delegated') ? provinces : [],
  ),
]

/**
 * Defines the permissions on dockets' approval requests. They bypass the governor's front office, so the docket's own
 * staff record signatures made on paper.
 */
function approvalAbilities(define: Abilities): void {
  const {allow, forbid, has, tied} = define
  const matter = disciplineDocumentType
  const ownDecisions = tied(managedDocketApprovalRequestsKey)
  const barred = tied(deniedDocketApprovalRequestsKey)
  allow(['read', 'follow', 'record'], 'DecisionStep', {decisionId: {$in: ownDecisions}})
  allow('recall', 'Decision', {id: {$in: ownDecisions}})
  // Users may manage the approval requests that they submitted. If a user loses access to the docket, those requests
  // appear in `barred`, and the `forbid` rule below overrides this permission.
  allow(approvalSubmitterPermissions, 'Decision', {matter, proposedBy: define.actor.accountId})
  if (has('front-office')) forbid(['follow', 'record'], 'DecisionStep', {matter, decisionId: {$nin: ownDecisions}})
  // A signer normally keeps access to an approval request after leaving office. For requests about complaints and
  // disciplinary cases, access ends with the office.
  const otherOffices = {
    matter,
    office: {$nin: approverOffices.filter((office) => provincesWithDisciplinaryPower(define, office).length > 0)},
  }
  forbid('decide', 'DecisionStep', otherOffices)
  forbid(['read', 'follow'], 'DecisionStep', {...otherOffices, decisionId: {$nin: ownDecisions}})
  if (barred.length === 0) return
  forbid(['read', 'decide', 'follow', 'record'], 'DecisionStep', {decisionId: {$in: barred}})
  forbid(['read', 'recall'], 'Decision', {id: {$in: barred}})
}
