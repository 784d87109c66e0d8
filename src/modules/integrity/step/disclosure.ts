// The guard for every text of a docket that the accused or another body will read. It checks a step's answers when they
// are entered or corrected, each later edit of its document, and all of these again when the step is signed.
//
// Comparing a text with the sealed identity of a complainant confirms a guess. A refusal or question therefore quotes
// nothing, and is logged like a viewing of that identity, which the case manager must acknowledge.
import {type Caller, type Deps, type Reader, recordReadAccess} from '#core'
import type {Message, Problem} from '#lib'
import {assessMentions, cleanText, isOtherFullName, type MentionLevel} from '#thai'
import {complainantIdentityReveals, listSecretComplainants} from '../complainant/complainant.store.ts'
import {decryptComplainantIdentity} from '../complainant/complainant.ts'
import type {Dossier} from '../docket/dossier.ts'
import {listKnownNames, removeKnownPeople} from '../inquiry/anonymity.ts'
import {thai} from './paper.ts'
import type {StepDocument, StepKind} from './step.ts'

/** The fields that appoint people or name a signer. A name there does not connect its bearer with the complaint. */
const appointmentFields = ['chair', 'members', 'outside', 'secretary', 'qualified', 'signer']

/** The answers of an officer who has ticked every confirmation about names. */
export const allNamesConfirmed = {namesChecked: 'yes', complainantChecked: 'yes'}

/** Removes the confirmations from a stored form. They covered the text as it was, which may now change. */
export const clearNameConfirmations = <T extends Record<string, unknown>>(values: T): T =>
  Object.fromEntries(Object.entries(values).filter(([name]) => !(name in allNamesConfirmed))) as T

const listTexts = (answers: Record<string, unknown>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(answers).flatMap(([name, value]) =>
      typeof value === 'string' &&
      ![...appointmentFields, ...Object.keys(allNamesConfirmed), 'otherNames'].includes(name)
        ? [[name, value]]
        : [],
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

/** The texts of a step that the accused or another body will read, and what the officer has stated about them. */
export type OutgoingTexts = {
  texts: Record<string, string>
  /** The fields that need a confirmation if they may mean the complainant. */
  unconfirmed: readonly string[]
  /** The full names of other people, one a line. They may share a first name or surname with the complainant. */
  otherNames?: unknown
}

type Reading = Dossier & {deps: Deps; db: Reader}

const levels = ['named', 'possible', 'other-script'] as const satisfies MentionLevel[]
const messages: Record<(typeof levels)[number], Message> = {
  named: {key: 'inquiry.problem.namesComplainant'},
  possible: {key: 'inquiry.problem.mayNameComplainant'},
  'other-script': {key: 'inquiry.problem.otherScript'},
}

/**
 * Creates a function that lists the fields which identify, or without a confirmation may identify, a complainant who
 * asked for secrecy, in this docket or in one that was merged into it.
 */
export async function createSecretComplainantDetector(at: Reading): Promise<(outgoing: OutgoingTexts) => Problem[]> {
  const rows = await listSecretComplainants(at.db, at.docket.id)
  const identities = rows.flatMap((row) => decryptComplainantIdentity(at.deps.keys, row) ?? [])
  const namesakes = listKnownNames(at).join('\n')
  return ({texts, unconfirmed, otherNames}) => {
    const others = String(otherNames ?? '')
      .split(/[\n,]/)
      .map(cleanText)
      .filter((name) => identities.every((each) => isOtherFullName(name, each)))
    return Object.entries(texts).flatMap(([field, text]) => {
      const rest = others.reduce((left, name) => left.replaceAll(name, '|'), removeKnownPeople(at, text))
      const found = identities.map((each) => assessMentions(rest, each, namesakes))
      const level = levels.find((each) => found.includes(each))
      return level && (level === 'named' || unconfirmed.includes(field)) ? {field, message: messages[level]} : []
    })
  }
}

/**
 * Creates the validation of texts that the caller has typed. It logs a match once, in a transaction of its own, because
 * the refusal rolls the caller's transaction back. The question about another script confirms no guess.
 */
export async function createSecretComplainantGuard(at: Reading, caller: Caller) {
  const detect = await createSecretComplainantDetector(at)
  const {id: docketId, unitId} = at.docket
  const {accountId} = caller.actor
  let isLogged = false
  return (outgoing: OutgoingTexts): Problem[] => {
    const problems = detect(outgoing)
    if (problems.some(({message}) => message !== messages['other-script']) && accountId && !isLogged) {
      isLogged = true
      const row = {docketId, accountId, reason: thai('complainant.namedInText'), notedByName: null}
      recordReadAccess(at.deps, {...caller, submission: null}, (tx) =>
        complainantIdentityReveals.add(tx, row, 'complainant-opened', {unitId}),
      ).catch((err) => at.deps.log.error({err}, 'what somebody saw could not be recorded'))
    }
    return problems
  }
}
