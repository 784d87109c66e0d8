import {type Abilities, type DefineAbilities, type Office, offices} from '#core'
import {proposerActions} from '#services/approvals'
import {desks, disciplineMatter, docketSubject, lineOfCommand, secondReader} from './docket/docket.ts'
import {giftAbilities} from './gift/gift.ts'
import {interestAbilities} from './interest/interest.ts'
import {matterAbilities} from './resolution/withheld.ts'
import {barredDecisionsTie, dutiesHeld, lapsedDuties, ownDecisionsTie} from './ties.ts'

declare module '#core' {
  interface Permissions {
    /**
     * `count`: the public figures. `tally`: exact figures of the dockets that he reads. `review`: to read a docket
     * that has an alert.
     */
    Docket: 'read' | 'review' | 'enter' | 'count' | 'tally' | 'reinstate' | 'inquire' | 'edit' | 'assign'
    /** No duty gives `assign`, but every action on a docket is also asked of its duties. */
    DocketDuty: 'read' | 'inquire' | 'edit' | 'assign'
    /** The rules of law judge the accused, but access follows their docket. */
    Accused: never
    DocketBar: 'heed'
    Gift: 'read' | 'report' | 'settle' | 'record' | 'decide'
    GiftPolicy: 'read' | 'inspect' | 'propose'
    Interest: 'read' | 'declare' | 'list' | 'correct'
    PostChange: 'read' | 'correct' | 'declare' | 'list' | 'notify' | 'waive'
  }
}

/** `inquire`: the steps of a committee. `edit`: all others. `assign`: who works on it, and who may not know of it. */
const ofDuty = {officer: ['read', 'inquire', 'edit'], investigator: ['read', 'inquire'], reader: ['read']} as const

/**
 * A docket is open to the office at whose desk it lies, to those who have a duty in it and, once it is submitted, to
 * whoever has the governor's power over discipline. A bar closes it to any of them. Duties and bars are rows, which
 * `docket/access.store.ts` asks for; never ask `can` or `visible` alone about a docket.
 */
export const abilities: DefineAbilities = (define) => {
  const {actor, allow, provinces, tied} = define
  if (actor.kind !== 'account') return
  const {accountId, officialId} = actor
  const entering = provinces('hr-head', 'hr-officer', 'head-of-office')
  allow('enter', docketSubject, {unitId: {$in: entering}})
  allow('count', docketSubject, {unitId: {$in: provinces(...desks, 'auditor')}})
  allow('tally', docketSubject, {unitId: {$in: [...provinces(...lineOfCommand), ...commanded(define)]}})
  for (const desk of desks)
    allow(['read', 'inquire', 'edit', 'assign'], docketSubject, {desk, unitId: {$in: provinces(desk)}})
  allow('read', docketSubject, {unitId: {$in: commanded(define)}, state: {$ne: 'received'}})
  // the chief auditor sees only the day of an alert, and nothing if the docket concerns her
  allow('review', docketSubject, {unitId: {$in: provinces('governor')}})
  // a keeper withdraws a docket alone, so others must be able to look into it and bring it back
  const reviewing = [...commanded(define), ...provinces(secondReader)]
  allow(['read', 'reinstate'], docketSubject, {unitId: {$in: reviewing}, state: 'withdrawn'})
  const inForce = {endedOn: null, restedOn: null, id: {$nin: tied(lapsedDuties)}}
  // whoever enters a docket is its officer already in the answer to that request
  for (const duty of new Set([...tied(dutiesHeld), ...(entering.length > 0 ? ['officer'] : [])]))
    allow(ofDuty[duty as keyof typeof ofDuty], 'DocketDuty', {accountId, duty, ...inForce})
  allow('heed', 'DocketBar', {$or: [{accountId}, ...(officialId ? [{officialId}] : [])], liftedReason: null})
  approvalAbilities(define)
  if (define.has(...desks)) allow('read', 'Reading', {subject: {$in: [docketSubject, 'DocketStep']}})
  if (define.has('hr-head', 'hr-officer')) allow('read', 'Reading', {subject: {$in: ['Gift', 'PostChange']}})
  matterAbilities(define)
  giftAbilities(define)
  interestAbilities(define)
  if (!actor.token) return
  // no program learns of a docket, also not on the pages of other departments
  for (const subject of [docketSubject, 'DocketDuty'] as const) define.forbid('manage', subject)
  for (const subject of ['Decision', 'DecisionStep'] as const)
    define.forbid('manage', subject, {matter: disciplineMatter})
}

/** The provinces in which he has an office's power over discipline. A delegation of all matters does not give it. */
const commanded = ({provinces, mandates}: Abilities, of: Office = 'governor'): string[] => [
  ...provinces(of),
  ...mandates().flatMap(({mandate: {office, kind, matters}, provinces}) =>
    office === of && (matters?.includes(disciplineMatter) ?? kind !== 'delegated') ? provinces : [],
  ),
]

/** Papers of a docket pass no front office: its keepers record what was signed with a pen. */
function approvalAbilities(define: Abilities): void {
  const {allow, forbid, has, tied} = define
  const matter = disciplineMatter
  const ownDecisions = tied(ownDecisionsTie)
  const barred = tied(barredDecisionsTie)
  allow(['read', 'follow', 'record'], 'DecisionStep', {decisionId: {$in: ownDecisions}})
  allow('recall', 'Decision', {id: {$in: ownDecisions}})
  // these are among the barred ones once the docket is no longer his
  allow(proposerActions, 'Decision', {matter, proposedBy: define.actor.accountId})
  if (has('front-office')) forbid(['follow', 'record'], 'DecisionStep', {matter, decisionId: {$nin: ownDecisions}})
  // unlike other papers, they are not left to whoever once signed them
  const notHis = {matter, office: {$nin: offices.filter((office) => commanded(define, office).length > 0)}}
  forbid('decide', 'DecisionStep', notHis)
  forbid(['read', 'follow'], 'DecisionStep', {...notHis, decisionId: {$nin: ownDecisions}})
  if (barred.length === 0) return
  forbid(['read', 'decide', 'follow', 'record'], 'DecisionStep', {decisionId: {$in: barred}})
  forbid(['read', 'recall'], 'Decision', {id: {$in: barred}})
}
