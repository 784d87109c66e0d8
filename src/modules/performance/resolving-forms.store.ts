// Finds the form on which a user can fix a rule breach that a compliance check found in an agreement or an appraisal
// round.

import {can, type Reader, rowById} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findFormToCorrectSignature, findPendingSignatureForm} from '#services/approvals'
import {signaturePath} from '#services/signatures'
import type {Day} from '#thai'
import {agreementPath, agreementSubject, agreementsPath, hasExternalReceivingParty} from './agreement/agreement.ts'
import {
  appraisalFormPath,
  appraisalSubject,
  isImportedAppraisal,
  listReversibleAppraisalSteps,
} from './appraisal/appraisal.ts'
import {paperScoresPath} from './paper-scores/paper-scores.ts'
import {releaseDatePath, roundPath, roundSubject} from './round/round.ts'
import type {AgreementTable} from './tables.ts'

/**
 * Selects performance agreements with two extra columns that show their progress. `indicatorId` is set if the agreement
 * has at least one indicator. `paperEntryId` is set if it was recorded as signed on paper.
 */
const agreementsWithProgress = (db: Reader) =>
  db
    .selectFrom('agreement')
    .selectAll('agreement')
    .select(({selectFrom}) => [
      selectFrom('indicator')
        .select('indicator.id')
        .whereRef('indicator.agreementId', '=', 'agreement.id')
        .limit(1)
        .as('indicatorId'),
      selectFrom('signature')
        .select('signature.id')
        .whereRef('signature.subjectId', '=', 'agreement.id')
        .where('signature.act', '=', 'agreement-signed')
        .where('signature.source', '=', 'entry')
        .where('signature.withdrawnOn', 'is', null)
        .limit(1)
        .as('paperEntryId'),
    ])

type AgreementProgress = AgreementTable & {indicatorId: string | null; paperEntryId: string | null}

function nextStepPath(agreement: AgreementProgress, fact: string): string | null {
  const {id, state, indicatorId, paperEntryId} = agreement
  const path = agreementPath(id)
  if (state === 'draft') {
    if (indicatorId === null) return `${path}/indicators/new`
    if (fact === 'weightsTotal') return `${path}/weights`
    return fact === 'signedOn' ? `${path}/proposal` : `${path}#indicators`
  }
  if (state === 'half-signed') return `${path}/signature`
  if (state !== 'signed') return null
  if (fact !== 'signedOn') return `${path}/change`
  if (paperEntryId) return `${signaturePath(paperEntryId)}/correction`
  return hasExternalReceivingParty(agreement) ? `${path}/signature/correction` : null
}

async function nextStep(
  context: FormToFixBreachContext,
  agreement: AgreementProgress,
  fact: string,
): Promise<FormToFixBreach> {
  const {id, state} = agreement
  if (state === 'proposed') return findPendingSignatureForm(agreementSubject, id, context)
  const href = nextStepPath(agreement, fact)
  if (href) return {href, isAllowed: can(context.caller.ability, 'propose', agreementSubject, agreement)}
  return state === 'signed' ? findFormToCorrectSignature(agreementSubject, id, context) : null
}

export async function findFormToFixAgreementBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const agreement = await agreementsWithProgress(context.deps.db).where('agreement.id', '=', id).executeTakeFirst()
  return agreement ? nextStep(context, agreement, fact) : null
}

/**
 * Finds the form for fixing a breach of the rule on signing a fiscal year's agreement. It uses the year's first signed
 * agreement, or else the agreement closest to being signed.
 */
export async function findFormToFixYearlyAgreementBreach(
  fiscalYear: number,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const all = await agreementsWithProgress(context.deps.db)
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .where('unit.provinceId', '=', context.unitId ?? '')
    .where('agreement.fiscalYear', '=', fiscalYear)
    .where('agreement.officialId', 'is', null)
    .orderBy('agreement.signedOn')
    .orderBy('agreement.id')
    .execute()
  const [first] = ['signed', 'half-signed', 'proposed', 'draft'].flatMap((state) =>
    all.filter((each) => each.state === state),
  )
  return first ? nextStep(context, first, 'signedOn') : `${agreementsPath}/new?year=${fiscalYear}`
}

/**
 * Finds the form for the next step towards releasing a half-year's appraisal results. A round that was not opened
 * before its end is assumed to have been held on paper.
 */
export async function findFormToFixAppraisalRoundBreach(
  endsOn: Day,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, unitId} = context
  const round = await deps.db
    .selectFrom('appraisalRound')
    .select(['id', 'state', 'toldOn'])
    .where('unitId', '=', unitId ?? '')
    .where('staffKind', '=', 'ข้าราชการ')
    .where('endsOn', '=', endsOn)
    .executeTakeFirst()
  if (!round) return roundPath('new')
  const {id, state, toldOn} = round
  const hasEnded = endsOn <= deps.clock.today()
  if (state === 'draft') return `${roundPath(id)}/${hasEnded ? 'from-paper' : 'proposal'}`
  if (state === 'destroyed') return null
  if (state === 'proposed') return findPendingSignatureForm(roundSubject, id, context)
  if (state === 'approved') return `${roundPath(id)}/announcement`
  if (state === 'announced' && hasEnded) return paperScoresPath(id)
  // The round's page has the buttons that create the forms and release the results.
  return toldOn ? releaseDatePath(id) : `${roundPath(id)}#page-actions`
}

/**
 * Finds the form that reopens an appraisal whose score or rating breaks a compliance rule. Returns null if the breach
 * is about the period or the weights. Those come from the round's announcement, and cannot be changed on one appraisal.
 */
export async function findFormToFixAppraisalBreach(
  id: string,
  fact: string,
  {deps, caller}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const appraisal = await rowById(deps.db, 'appraisal', id)
  if (!appraisal || !['score', 'grade', 'gradeFromBands'].includes(fact)) return null
  const isAllowed = can(caller.ability, 'edit', appraisalSubject, appraisal)
  if (isImportedAppraisal(appraisal)) return {href: `${appraisalFormPath(id)}/withdrawal`, isAllowed}
  return listReversibleAppraisalSteps(appraisal).length > 0
    ? {href: `${appraisalFormPath(id)}/correction`, isAllowed}
    : {waitsFor: 'assessor'}
}
