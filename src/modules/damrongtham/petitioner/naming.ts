// Detects and redacts petitioners' identifying details in text that is read without revealing the petitioner.

import type {Listener, Reader} from '#core'
import type {Keys, Problem} from '#lib'
import {
  cleanText,
  createOtherPeopleRedactor,
  findFirstNameOnlyMentions,
  findMentionsToRedact,
  findPersonMentions,
  findTitledFirstNames,
  findUnmarkedNames,
  type Mention,
  redactMentions,
} from '#thai'
import {buildFieldError} from '#web/fields'
import {matterSubject} from '../matter/matter.ts'
import {isProtectedPetitioner} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {listJoinedPetitioners, listPetitioners, type Petitioner} from './petitioner.store.ts'

/**
 * Finds the petitioners' identifying details in a text. An address, which may also be the location of the problem, and
 * a name that no context marks as one count only for confidential or anonymous petitioners.
 */
export const findPetitionerMentions = (text: string, petitioners: readonly Petitioner[]): Mention[] =>
  petitioners.flatMap(({identity, ...matter}) => {
    if (!identity) return []
    const found = isProtectedPetitioner(matter)
      ? [...findPersonMentions(text, identity), ...findUnmarkedNames(text, identity.name)]
      : findPersonMentions(text, {...identity, address: null})
    const hidesName = matter.mayShare === 0 && matter.petitionerKind !== 'group' && matter.petitionerKind !== 'agency'
    return found.filter(({isCertain}) => isCertain || hidesName)
  })

/**
 * Returns a validation error for each text that identifies a petitioner, quoting the matching words. `isNamesake` is
 * the value of a checkbox with which the user confirms that a similar name belongs to someone else. Omit it if the form
 * has no such checkbox. A petitioner's first name on its own is then accepted, since it may be an ordinary word.
 */
export function validateNoPetitionerNamed(
  texts: Record<string, string | null | undefined>,
  petitioners: readonly Petitioner[],
  isNamesake?: boolean,
): Problem[] {
  const secret = isNamesake === false ? petitioners.filter(isProtectedPetitioner) : []
  return Object.entries(texts).flatMap(([field, typed]) => {
    const text = cleanText(typed ?? '')
    const found = [
      ...findPetitionerMentions(text, petitioners).filter(({isCertain}) => isCertain || !isNamesake),
      ...secret.flatMap(({identity}) => findFirstNameOnlyMentions(text, identity?.name ?? '')),
    ]
    return mentionProblems(field, found)
  })
}

/**
 * Validates that a letter's wording identifies no petitioner. An honorific followed by a petitioner's first name (such
 * as 'Mr Somchai') is rejected too, even if the petitioner agreed to be named to the agency.
 */
export const validateWordingHidesPetitioners = (text: string, petitioners: readonly Petitioner[]): Problem[] =>
  mentionProblems('text', [
    ...findPetitionerMentions(cleanText(text), petitioners),
    ...text
      .split('\n')
      .flatMap((line) =>
        petitioners.flatMap(({identity}) => findTitledFirstNames(cleanText(line), identity?.name ?? '')),
      ),
  ])

function mentionProblems(field: string, found: readonly Mention[]): Problem[] {
  const words = [...new Set(found.map((mention) => mention.words))].join(', ').slice(0, 200)
  return found.length > 0 ? [buildFieldError(field, 'link.problem.named', {words})] : []
}

export const redactProtectedPetitioners = (text: string, petitioners: readonly Petitioner[]): string =>
  redactMentions(text, findPetitionerMentions(text, petitioners.filter(isProtectedPetitioner)))

/**
 * Returns a function that gives the text as one matter's petitioner may read it, with the petitioners of the other
 * joined matters redacted.
 */
export function createPetitionerRedactor(
  text: string,
  petitioners: readonly Petitioner[],
): (matterId: string) => string {
  const readBy = createOtherPeopleRedactor(
    text,
    petitioners.map(({identity}) => identity),
  )
  return (matterId) => readBy(petitioners.find((each) => each.matterId === matterId)?.identity ?? null)
}

const isPerson = ({petitionerKind}: Petitioner): boolean => petitionerKind !== 'group' && petitionerKind !== 'agency'

/**
 * Validates that the centre's own texts identify no petitioner, because every reader of the matter sees them. A
 * confidential petitioner's first name or surname counts where it is used as a name.
 */
export async function validateInternalTexts(
  db: Reader,
  keys: Keys,
  matter: MatterTable,
  texts: Record<string, string | null | undefined>,
): Promise<Problem[]> {
  const petitioners = (await listJoinedPetitioners(db, keys, matter)).filter(isPerson)
  const secret = petitioners.filter(isProtectedPetitioner).flatMap(({identity}) => identity ?? [])
  return Object.entries(texts).flatMap(([field, typed]) => {
    const text = cleanText(typed ?? '')
    const names = secret.flatMap((identity) => findMentionsToRedact(text, {...identity, address: null}))
    return mentionProblems(field, [
      ...findPetitionerMentions(text, petitioners).filter(({isCertain}) => isCertain),
      ...names.filter(({isDoubtful}) => !isDoubtful),
    ])
  })
}

/** Redacts a matter's petitioner from a reason. A confidential petitioner's first name or surname is redacted too. */
export async function redactPetitionerFromReason(db: Reader, keys: Keys, matterId: string, reason: string) {
  const petitioners = (await listPetitioners(db, keys, [matterId])).filter(isPerson)
  return redactMentions(reason, [
    ...findPetitionerMentions(reason, petitioners).filter(({isCertain}) => isCertain),
    ...findPetitionerMentions(reason, petitioners.filter(isProtectedPetitioner)),
  ])
}

/** Keeps petitioners out of the audit trail, whose reasons can be neither corrected nor redacted later. */
export const createReasonRedactor = (keys: Keys): Listener => ({
  hears: [matterSubject],
  redactReason: (db, matterId, reason) => redactPetitionerFromReason(db, keys, matterId, reason),
})
