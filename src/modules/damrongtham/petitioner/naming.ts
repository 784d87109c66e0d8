// What leaves the centre must not tell who its petitioners are.

import type {Problem} from '#lib'
import {
  bareFirstNames,
  cleanText,
  type Mention,
  mentionsOf,
  titledFirstNames,
  withoutMentions,
  withoutOthers,
} from '#thai'
import {problemAt} from '#web/fields'
import {isUnknown} from '../matter/petitioner.ts'
import type {Petitioner} from './petitioner.store.ts'

/** A house may be the place of the trouble, so it counts only for somebody who must stay unknown. */
export const mentionsIn = (text: string, petitioners: readonly Petitioner[]): Mention[] =>
  petitioners.flatMap(({identity, ...matter}) => {
    if (!identity) return []
    const found = mentionsOf(text, isUnknown(matter) ? identity : {...identity, address: null})
    const hidesName = matter.mayShare === 0 && matter.petitionerKind !== 'group' && matter.petitionerKind !== 'agency'
    return found.filter(({isCertain}) => isCertain || hidesName)
  })

/**
 * For each text that names one of them, with the words that do. `isNamesake`: parts of a name mean somebody else.
 * It is left out where the form cannot say so; a bare first name passes there, as it may be an everyday word.
 */
export function namingProblems(
  texts: Record<string, string | null | undefined>,
  petitioners: readonly Petitioner[],
  isNamesake?: boolean,
): Problem[] {
  const secret = isNamesake === false ? petitioners.filter(isUnknown) : []
  return Object.entries(texts).flatMap(([field, typed]) => {
    const text = cleanText(typed ?? '')
    const found = [
      ...mentionsIn(text, petitioners).filter(({isCertain}) => isCertain || !isNamesake),
      ...secret.flatMap(({identity}) => bareFirstNames(text, identity?.name ?? '')),
    ]
    return mentionProblems(field, found)
  })
}

/** A wording may not call a petitioner by title and first name either, even one whose name the agency may learn. */
export const wordingProblems = (text: string, petitioners: readonly Petitioner[]): Problem[] =>
  mentionProblems('text', [
    ...mentionsIn(cleanText(text), petitioners),
    ...text
      .split('\n')
      .flatMap((line) => petitioners.flatMap(({identity}) => titledFirstNames(cleanText(line), identity?.name ?? ''))),
  ])

function mentionProblems(field: string, found: readonly Mention[]): Problem[] {
  const words = [...new Set(found.map((mention) => mention.words))].join(', ').slice(0, 200)
  return found.length > 0 ? [problemAt(field, 'link.problem.named', {words})] : []
}

export const withoutUnknown = (text: string, petitioners: readonly Petitioner[]): string =>
  withoutMentions(text, mentionsIn(text, petitioners.filter(isUnknown)))

/** Gives words as the petitioner of a matter may read them: without the others who are joined with him. */
export function redactForEach(text: string, petitioners: readonly Petitioner[]): (matterId: string) => string {
  const readBy = withoutOthers(
    text,
    petitioners.map(({identity}) => identity),
  )
  return (matterId) => readBy(petitioners.find((each) => each.matterId === matterId)?.identity ?? null)
}
