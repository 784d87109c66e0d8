// Finds the forms that resolve the results of the rules on agreements and appraisal rounds.
import {type Ability, can, type Reader} from '#core'
import type {MendContext, ResolvingForm} from '#core/rules'
import {entryPath} from '#services/from-paper'
import type {Day} from '#thai'
import {agreementPath, agreementsPath, isOutside} from './agreement/agreement.ts'
import {paperScoresPath} from './paper-scores/paper-scores.ts'
import {releaseDatePath, roundPath} from './round/round.ts'
import type {AgreementTable} from './tables.ts'

/** Selects agreements with any one of their indicators, and the entry that recorded their signing on paper. */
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
      selectFrom('paperRecord')
        .select('paperRecord.id')
        .whereRef('paperRecord.subjectId', '=', 'agreement.id')
        .where('paperRecord.act', '=', 'agreement-signed')
        .where('paperRecord.fromPaper', '=', 1)
        .where('paperRecord.withdrawnOn', 'is', null)
        .limit(1)
        .as('paperEntryId'),
    ])

type AgreementProgress = AgreementTable & {indicatorId: string | null; paperEntryId: string | null}

function nextStepPath(agreement: AgreementProgress, fact: string): string {
  const {id, state, indicatorId, paperEntryId} = agreement
  const path = agreementPath(id)
  if (state === 'draft') {
    if (indicatorId === null) return `${path}/indicators/new`
    if (fact === 'weightsTotal') return `${path}/weights`
    return fact === 'signedOn' ? `${path}/proposal` : `${path}#indicators`
  }
  if (state === 'half-signed') return `${path}/signature`
  if (state !== 'signed' || fact !== 'signedOn') return path
  if (paperEntryId) return `${entryPath(paperEntryId)}/correction`
  return isOutside(agreement) ? `${path}/signature/correction` : path
}

const nextStep = (ability: Ability, agreement: AgreementProgress, fact: string): ResolvingForm => ({
  href: nextStepPath(agreement, fact),
  isAllowed: can(ability, 'propose', 'Agreement', agreement),
})

export async function agreementForm(id: string, fact: string, {deps, caller}: MendContext): Promise<ResolvingForm> {
  const agreement = await agreementsWithProgress(deps.db).where('agreement.id', '=', id).executeTakeFirst()
  return agreement ? nextStep(caller.ability, agreement, fact) : agreementsPath
}

/** Leads to the year's agreement that was signed first, or else to the agreement that is closest to being signed. */
export async function firstAgreementForm(
  fiscalYear: number,
  {deps, caller, unitId}: MendContext,
): Promise<ResolvingForm> {
  const all = await agreementsWithProgress(deps.db)
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .where('unit.provinceId', '=', unitId ?? '')
    .where('agreement.fiscalYear', '=', fiscalYear)
    .where('agreement.officialId', 'is', null)
    .orderBy('agreement.signedOn')
    .orderBy('agreement.id')
    .execute()
  const [first] = ['signed', 'half-signed', 'proposed', 'draft'].flatMap((state) =>
    all.filter((each) => each.state === state),
  )
  return first ? nextStep(caller.ability, first, 'signedOn') : `${agreementsPath}/new?year=${fiscalYear}`
}

/** Returns the next step towards the results of a half-year. A round that was not opened in time was held on paper. */
export async function appraisalRoundForm(endsOn: Day, {deps, unitId}: MendContext): Promise<string> {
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
  if (state === 'approved') return `${roundPath(id)}/announcement`
  if (state === 'announced' && hasEnded) return paperScoresPath(id)
  // The round's page has the buttons that create the forms and release the results.
  return toldOn && state !== 'destroyed' ? releaseDatePath(id) : roundPath(id)
}
