// The guard for every text of a docket that the accused or another body will read. It checks a step's answers when they
// are entered or corrected, each later edit of its document, and all of these again when the step is signed.
//
// Comparing a text with the sealed identity of a complainant confirms a guess. The refusal therefore quotes nothing,
// and is logged like a viewing of that identity, which the case manager must acknowledge.
import {type Caller, type Deps, type Reader, recordReadAccess} from '#core'
import type {Message, Problem} from '#lib'
import {findUnambiguousPersonMentions} from '#thai'
import {complainantIdentityReveals, listSecretComplainants} from '../complainant/complainant.store.ts'
import {decryptComplainantIdentity} from '../complainant/complainant.ts'
import type {Dossier} from '../docket/dossier.ts'
import {listKnownNames, removeKnownPeople} from '../inquiry/anonymity.ts'
import {thai} from './paper.ts'
import type {StepDocument, StepKind} from './step.ts'

/** The fields that appoint people or name a signer. A name there does not connect its bearer with the complaint. */
const appointmentFields = ['chair', 'members', 'outside', 'secretary', 'qualified', 'signer']

const listTexts = (answers: Record<string, unknown>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(answers).flatMap(([name, value]) =>
      typeof value === 'string' && !appointmentFields.includes(name) ? [[name, value]] : [],
    ),
  )

/** Selects the answers of a step's form that the accused will read, by field. */
export const selectTextsForAccused = ({handed}: StepKind, answers: Record<string, unknown>) =>
  listTexts(handed === true ? answers : Object.fromEntries((handed ?? []).map((name) => [name, answers[name]])))

/** Selects the answers that the accused or another body will read. A letter to the complainant goes to neither. */
export function selectOutgoingTexts(kind: StepKind, answers: Record<string, unknown>, paper?: StepDocument | null) {
  const isLetter = kind.kind === 'sent-on' || (paper?.form === 'letter' && kind.kind !== 'told')
  return isLetter ? listTexts(answers) : selectTextsForAccused(kind, answers)
}

export const namesComplainantMessage: Message = {key: 'inquiry.problem.namesComplainant'}

type Reading = Dossier & {deps: Deps; db: Reader}

/**
 * Creates a function that tells whether a text identifies a complainant who asked for secrecy, in this docket or in one
 * that was merged into it.
 */
export async function createSecretComplainantDetector(at: Reading): Promise<(text: string) => boolean> {
  const rows = await listSecretComplainants(at.db, at.docket.id)
  const identities = rows.flatMap((row) => decryptComplainantIdentity(at.deps.keys, row) ?? [])
  const namesakes = listKnownNames(at).join('\n')
  return (text) =>
    identities.some((each) => findUnambiguousPersonMentions(removeKnownPeople(at, text), each, namesakes).length > 0)
}

/**
 * Creates the validation of texts that the caller has typed, by field. It logs a refusal once, in a transaction of its
 * own, because the refusal rolls the caller's transaction back.
 */
export async function createSecretComplainantGuard(at: Reading, caller: Caller) {
  const identifiesComplainant = await createSecretComplainantDetector(at)
  const {id: docketId, unitId} = at.docket
  const {accountId} = caller.actor
  let isLogged = false
  return (texts: Record<string, string>): Problem[] => {
    const fields = Object.keys(texts).filter((field) => identifiesComplainant(texts[field] ?? ''))
    if (fields.length > 0 && accountId && !isLogged) {
      isLogged = true
      const row = {docketId, accountId, reason: thai('complainant.namedInText'), notedByName: null}
      recordReadAccess(at.deps, {...caller, submission: null}, (tx) =>
        complainantIdentityReveals.add(tx, row, 'complainant-opened', {unitId}),
      ).catch((err) => at.deps.log.error({err}, 'what somebody saw could not be recorded'))
    }
    return fields.map((field) => ({field, message: namesComplainantMessage}))
  }
}
