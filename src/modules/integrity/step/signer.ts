// Determines who may sign a docket step on paper, and when a second person must verify the scan.

import {hasRole, type Office} from '#core'
import {readJson} from '#lib'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {selectRoleHolders} from '#services/accounts'
import {overseerRoles} from '#services/alerts'
import {
  buildSigningPolicyForOffices,
  type DocumentInterestedParties,
  isSamePerson,
  type PersonIdentity,
  type SignerCheckContext,
  type SigningPolicy,
  signerWidget,
} from '#services/signatures'
import type {Ctx} from '#web'
import {isBarredFromDocket} from '../docket/concern.ts'
import {docketById, docketStepById, listDocketStepRows, loadDossier} from '../docket/docket.store.ts'
import {
  caseManagerRoles,
  type DocketState,
  disciplineDocumentType,
  docketPath,
  docketSubject,
  fallbackCaseManagerRole,
  isFinalDocketState,
} from '../docket/docket.ts'
import type {DocketStep, Dossier, StepSummary} from '../docket/dossier.ts'
import {listDocketOfficeHolders} from '../docket/guard.store.ts'
import {docketStateAfterStep} from '../docket/state.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {findGovernorSubstitute} from '../power/commander.ts'
import {listRecordStartDates} from '../records-begin.store.ts'
import type {DocketStepContext, StepKind} from './step.ts'

const listInvolvedPeople = ({bars, accused}: Dossier) =>
  [...bars.filter(({liftedReason}) => liftedReason === null), ...accused].map(({name, accountId, officialId}) => ({
    name,
    accountId,
    officialId,
  }))

/**
 * Returns true if an accused is a colleague of the user. The chief audit executive's colleagues are the audit unit;
 * those of any other case manager are the Provincial Office and HR.
 */
async function accusesColleague({db, actor, clock}: SignerCheckContext, {accused}: Dossier): Promise<boolean> {
  const directory = await loadUnitDirectoryOnDate(db)
  const ids = [actor, ...accused].map(({officialId}) => officialId)
  const files = await db.selectFrom('official').select(['id', 'unitId']).where('id', 'in', ids).execute()
  const unitOf = ({officialId}: PersonIdentity) => directory.get(files.find(({id}) => id === officialId)?.unitId ?? '')
  if (hasRole(actor, fallbackCaseManagerRole)) return accused.some((who) => unitOf(who)?.kind === 'audit-unit')
  // If the user is neither a case manager nor an HR officer, an accused person counts as their colleague only if both
  // are in the same unit.
  if (!hasRole(actor, ...caseManagerRoles, 'hr-officer')) return accused.some((who) => unitOf(who) === unitOf(actor))
  const ofHr = selectRoleHolders(db, ['hr-head', 'hr-officer'], clock.today())
  const staff = await db.selectFrom('account').select(['officialId', 'name']).where('id', 'in', ofHr).execute()
  const isHome = (id?: string | null) => directory.get(id ?? '')?.kind === 'provincial-office'
  // Check the accused's past postings as well as the current one. Otherwise HR could avoid the second-person check on a
  // colleague's case by briefly moving that colleague to another office.
  const postings = await db
    .selectFrom('officialPosting')
    .select(['officialId', 'unitId'])
    .where('officialId', 'in', ids)
    .execute()
  const wasHome = ({officialId}: PersonIdentity) =>
    postings.some((each) => each.officialId === officialId && isHome(directory.get(each.unitId)?.officeId))
  return accused.some((who) => isHome(who.agencyId) || wasHome(who) || staff.some((each) => isSamePerson(each, who)))
}

const decidedStates: DocketState[] = ['no-grounds', 'discharged', 'ordered']

/**
 * Whether the case involves one of the officials who review alerts. An alert is then no safeguard: that official would
 * benefit if the case were closed, and is barred from seeing the alert anyway.
 */
async function concernsOverseer({db, clock}: SignerCheckContext, dossier: Dossier): Promise<boolean> {
  const watchers = await listDocketOfficeHolders(db, clock.today())
  return watchers
    .filter(({holds}) => overseerRoles.some((role) => holds.includes(role)))
    .some((one) => isBarredFromDocket(dossier, one) || dossier.accused.some((who) => isSamePerson(one, who)))
}

/**
 * Returns true for a purely historical case: all its documents were signed before the office's records begin and before
 * the first docket was entered. The given step counts as signed, because its signature is about to be recorded.
 */
async function isHistoricalCase(
  {db, clock}: SignerCheckContext,
  {id: stepId, docketId}: DocketStepTable,
): Promise<boolean> {
  const starts = await listRecordStartDates(db, clock.today())
  const signed = (await listDocketStepRows(db, docketId)).filter(
    ({id, signatureId, decisionId}) => id === stepId || signatureId || decisionId,
  )
  if (signed.some(({onDay}) => starts.some((start) => onDay >= start))) return false
  return !(await db.selectFrom('paperComparison').select('id').where('subjectId', '=', docketId).executeTakeFirst())
}

/**
 * Determines the safeguards for a docket step that was signed on paper and entered later. A second person must verify
 * the scan if the accused is the user's colleague, or if the step decides a case involving an oversight official. The
 * case manager could evade both checks by editing the list of accused. Every other decision or revocation therefore
 * raises an alert.
 */
export async function determinePaperStepSafeguards(
  typing: SignerCheckContext,
  stepId: string,
): Promise<DocumentInterestedParties> {
  const row = await docketStepById(typing.db, stepId)
  if (!row) return {}
  const dossier = await loadDossier(typing.db, await docketById(typing.db, row.docketId))
  const {id, reference} = dossier.docket
  const state = docketStateAfterStep({...row, details: readJson(row.details)} as DocketStep)
  const isFinal =
    row.kind === 'revoked' || (state !== null && (isFinalDocketState(state) || decidedStates.includes(state)))
  const who = dossier.accused.find((each) => each.id === row.accusedId)
  const alert = {key: 'dockets.alert.decidedOnPaper', values: {step: {key: `docket.step.${row.kind}`}}}
  return {
    concerned: listInvolvedPeople(dossier),
    isOwnMatter: (isFinal && (await concernsOverseer(typing, dossier))) || (await accusesColleague(typing, dossier)),
    alert: isFinal && !(await isHistoricalCase(typing, row)) ? alert : undefined,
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
 * Returns the rules on who may sign a docket step on paper. The governor signs, unless the docket involves the
 * governor. If `stepId` is omitted, use the result only to suggest and validate a signer's name.
 */
export async function loadStepSigningPolicy(
  typing: SignerCheckContext,
  {signed}: StepKind,
  at: DocketStepContext,
  stepId?: string,
): Promise<SigningPolicy> {
  const office: Office = (signed === 'past-governor' && (await findGovernorSubstitute(at))) || 'governor'
  return {
    ...buildSigningPolicyForOffices(typing, {
      offices: ['governor', office],
      unitId: at.docket.unitId,
      matter: disciplineDocumentType,
    }),
    ...(stepId ? await determinePaperStepSafeguards(typing, stepId) : {concerned: listInvolvedPeople(at)}),
  }
}

export async function buildStepSignerWidget(kind: StepKind, at: DocketStepContext, {state}: Ctx) {
  const typing = {...at.deps, actor: state.caller.actor}
  return signerWidget(typing, await loadStepSigningPolicy(typing, kind, at), state.body.onDay)
}
