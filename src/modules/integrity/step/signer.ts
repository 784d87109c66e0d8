// Who may sign a step on paper, and when a second person must compare it.

import {hasRole, type Office} from '#core'
import {readJson} from '#lib'
import {directoryOn} from '#modules/personnel'
import {holders} from '#services/accounts'
import {overseers} from '#services/alerts'
import {officePower} from '#services/approvals'
import {isSamePerson, type Person, type Power, type Stake, signerWidget, type Typing} from '#services/from-paper'
import type {Ctx} from '#web'
import {isBarred} from '../docket/concern.ts'
import {docketById, dossierOf, stepById, stepRowsOf} from '../docket/docket.store.ts'
import {
  type DocketState,
  desks,
  disciplineMatter,
  docketPath,
  docketSubject,
  isEnd,
  secondReader,
} from '../docket/docket.ts'
import type {Dossier, Step, StepSummary} from '../docket/dossier.ts'
import {watchersOn} from '../docket/guard.store.ts'
import {stateAfter} from '../docket/standing.ts'
import {pastGovernor} from '../power/commander.ts'
import {startsOfRecords} from '../records-begin.store.ts'
import type {At, StepKind} from './step.ts'

const concernedIn = ({bars, accused}: Dossier) =>
  [...bars.filter(({liftedReason}) => liftedReason === null), ...accused].map(({name, accountId, officialId}) => ({
    name,
    accountId,
    officialId,
  }))

/** The chief auditor's own people are the audit unit; those of every other keeper, the Provincial Office and HR. */
async function accusesColleague({db, actor, clock}: Typing, {accused}: Dossier): Promise<boolean> {
  const directory = await directoryOn(db)
  const ids = [actor, ...accused].map(({officialId}) => officialId)
  const files = await db.selectFrom('official').select(['id', 'unitId']).where('id', 'in', ids).execute()
  const unitOf = ({officialId}: Person) => directory.get(files.find(({id}) => id === officialId)?.unitId ?? '')
  if (hasRole(actor, secondReader)) return accused.some((who) => unitOf(who)?.kind === 'audit-unit')
  // an officer who is assigned from elsewhere
  if (!hasRole(actor, ...desks, 'hr-officer')) return accused.some((who) => unitOf(who) === unitOf(actor))
  const ofHr = holders(db, ['hr-head', 'hr-officer'], clock.today())
  const staff = await db.selectFrom('account').select(['officialId', 'name']).where('id', 'in', ofHr).execute()
  const isHome = (id?: string | null) => directory.get(id ?? '')?.kind === 'provincial-office'
  // superseded postings too, or HR could move him out of the office for as long as it takes to type
  const postings = await db
    .selectFrom('officialPosting')
    .select(['officialId', 'unitId'])
    .where('officialId', 'in', ids)
    .execute()
  const wasHome = ({officialId}: Person) =>
    postings.some((each) => each.officialId === officialId && isHome(directory.get(each.unitId)?.officeId))
  return accused.some((who) => isHome(who.agencyId) || wasHome(who) || staff.some((each) => isSamePerson(each, who)))
}

const decided: DocketState[] = ['no-grounds', 'discharged', 'ordered']

/** An overseer whom the case concerns gains by its end, and reads none of its alerts. */
async function concernsOverseer({db, clock}: Typing, dossier: Dossier): Promise<boolean> {
  const watchers = await watchersOn(db, clock.today())
  return watchers
    .filter(({holds}) => overseers.some((role) => holds.includes(role)))
    .some((one) => isBarred(dossier, one) || dossier.accused.some((who) => isSamePerson(one, who)))
}

/** Whether all the case's papers were signed before the office's records begin and before its first docket. */
async function isOrdinaryPast({db, clock}: Typing, {docket: {id: docketId}}: Dossier): Promise<boolean> {
  const starts = await startsOfRecords(db, clock.today())
  const signed = (await stepRowsOf(db, docketId)).filter(({signature, decisionId}) => signature || decisionId)
  if (signed.some(({onDay}) => starts.some((start) => onDay >= start))) return false
  return !(await db.selectFrom('paperComparison').select('id').where('subjectId', '=', docketId).executeTakeFirst())
}

/**
 * Any paper against a colleague needs a second person, and so does one that decides a case that concerns an overseer.
 * The decision of any other case raises an alert, since the keeper enters the accused. Revoking counts as deciding.
 */
export async function stepStake(typing: Typing, stepId: string): Promise<Stake> {
  const row = await stepById(typing.db, stepId)
  if (!row) return {}
  const dossier = await dossierOf(typing.db, await docketById(typing.db, row.docketId))
  const {id, reference} = dossier.docket
  const state = stateAfter({...row, details: readJson(row.details)} as Step)
  const isFinal = row.kind === 'revoked' || (state !== null && (isEnd(state) || decided.includes(state)))
  const who = dossier.accused.find((each) => each.id === row.accusedId)
  const alert = {key: 'dockets.alert.decidedOnPaper', values: {step: {key: `docket.step.${row.kind}`}}}
  return {
    concerned: concernedIn(dossier),
    isOwnMatter: (isFinal && (await concernsOverseer(typing, dossier))) || (await accusesColleague(typing, dossier)),
    alert: isFinal && !(await isOrdinaryPast(typing, dossier)) ? alert : undefined,
    about: {subject: docketSubject, subjectId: id, href: docketPath(id)},
    facts: [
      {label: 'docket.one', value: reference},
      {label: 'docket.stepRecord', value: [{key: `docket.step.${row.kind}`}, ...(who ? [who.name] : [])]},
      ...readJson<StepSummary>(row.said),
      ...(row.words ? [{label: 'docket.field.words', value: row.words}] : []),
    ],
  }
}

/** The governor's, unless the docket concerns him. Without `stepId` it serves only to offer and check a name. */
export async function stepPower(typing: Typing, {signed}: StepKind, at: At, stepId?: string): Promise<Power> {
  const office: Office = (signed === 'past-governor' && (await pastGovernor(at))) || 'governor'
  return {
    ...officePower(typing, {offices: ['governor', office], unitId: at.docket.unitId, matter: disciplineMatter}),
    ...(stepId ? await stepStake(typing, stepId) : {concerned: concernedIn(at)}),
  }
}

export async function stepSigners(kind: StepKind, at: At, {state}: Ctx) {
  const typing = {...at.deps, actor: state.caller.actor}
  return signerWidget(typing, await stepPower(typing, kind, at), state.body.onDay)
}
