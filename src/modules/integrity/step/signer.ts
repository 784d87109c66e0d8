// Determines who may sign a docket step on paper, and when a second person must verify the scan.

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

/**
 * Returns true if an accused is a colleague of the user. The chief audit executive's colleagues are the audit unit;
 * those of any other case manager are the Provincial Office and HR.
 */
async function accusesColleague({db, actor, clock}: Typing, {accused}: Dossier): Promise<boolean> {
  const directory = await directoryOn(db)
  const ids = [actor, ...accused].map(({officialId}) => officialId)
  const files = await db.selectFrom('official').select(['id', 'unitId']).where('id', 'in', ids).execute()
  const unitOf = ({officialId}: Person) => directory.get(files.find(({id}) => id === officialId)?.unitId ?? '')
  if (hasRole(actor, secondReader)) return accused.some((who) => unitOf(who)?.kind === 'audit-unit')
  // For a case officer assigned from elsewhere, colleagues are the members of that officer's own unit.
  if (!hasRole(actor, ...desks, 'hr-officer')) return accused.some((who) => unitOf(who) === unitOf(actor))
  const ofHr = holders(db, ['hr-head', 'hr-officer'], clock.today())
  const staff = await db.selectFrom('account').select(['officialId', 'name']).where('id', 'in', ofHr).execute()
  const isHome = (id?: string | null) => directory.get(id ?? '')?.kind === 'provincial-office'
  // Include superseded postings. Otherwise HR could move the accused out of the office just long enough to record the
  // step.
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

/**
 * Returns true if the case involves an oversight officer, who would benefit from its closure and cannot read its
 * alerts.
 */
async function concernsOverseer({db, clock}: Typing, dossier: Dossier): Promise<boolean> {
  const watchers = await watchersOn(db, clock.today())
  return watchers
    .filter(({holds}) => overseers.some((role) => holds.includes(role)))
    .some((one) => isBarred(dossier, one) || dossier.accused.some((who) => isSamePerson(one, who)))
}

/**
 * Returns true for a purely historical case: all its documents were signed before the office's records begin and before
 * the first docket was entered.
 */
async function isOrdinaryPast({db, clock}: Typing, {docket: {id: docketId}}: Dossier): Promise<boolean> {
  const starts = await startsOfRecords(db, clock.today())
  const signed = (await stepRowsOf(db, docketId)).filter(({signature, decisionId}) => signature || decisionId)
  if (signed.some(({onDay}) => starts.some((start) => onDay >= start))) return false
  return !(await db.selectFrom('paperComparison').select('id').where('subjectId', '=', docketId).executeTakeFirst())
}

/**
 * Determines the safeguards for a step recorded from paper. A second person must verify any document against a
 * colleague, and any that decides a case involving an oversight officer. Other decisions raise an alert, because the
 * case manager enters who is accused. A revocation counts as a decision.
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

/**
 * Returns the authority to sign a step on paper, which is the governor's unless the docket involves the governor.
 * Without `stepId`, the result serves only to suggest and validate a signer's name.
 */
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
