// A personnel file's page is divided into cards, such as contact details. The `?card=` parameter limits the correction
// form to the fields of the named cards.
import type {Problem} from '#lib'
import type {FormValues} from '#web'
import {officialPath} from '../official.ts'
import type {OfficialFormBody} from './form.ts'
import {fieldNamesByFileSection} from './official.fields.ts'

export type PersonnelFileSectionName = keyof typeof fieldNamesByFileSection

const allCards = Object.keys(fieldNamesByFileSection) as PersonnelFileSectionName[]

export const fileSectionCorrectionPath = (officialId: string, card: PersonnelFileSectionName): string =>
  `${officialPath(officialId)}/correction?card=${card}`

/**
 * Reads which sections (cards) of a personnel file to edit from the comma-separated `card` parameter. An empty result
 * means the whole form. Sections with a validation error are added, so that the user can fix it.
 */
export function listFileSectionsToEdit(
  parameter: string | undefined,
  problems: readonly Problem[] = [],
): PersonnelFileSectionName[] {
  const cards = (parameter ?? '').split(',').flatMap((name) => allCards.filter((card) => card === name))
  if (cards.length === 0) return []
  for (const {field} of problems) {
    const holders = allCards.filter((card) => fieldNamesByFileSection[card].includes(field))
    if (!holders.some((card) => cards.includes(card))) cards.push(...holders.slice(0, 1))
  }
  return [...new Set(cards)]
}

/**
 * A personnel file is shown as cards (sections) that can be edited separately. Lists the fields that belong to none of
 * the given cards, and that their edit form therefore omits. An empty `cards` means the full form.
 */
export function listFieldsOutsideFileSections(cards: readonly PersonnelFileSectionName[]): string[] {
  if (cards.length === 0) return []
  const inside = cards.flatMap((card) => fieldNamesByFileSection[card])
  return Object.values(fieldNamesByFileSection)
    .flat()
    .filter((name) => !inside.includes(name))
}

/**
 * A user can edit just some sections (cards) of a personnel file. This fills the request body with the stored values of
 * all other fields, so that it can be validated like the full form.
 */
export function fillOmittedFileSectionFields(
  body: OfficialFormBody,
  cards: readonly PersonnelFileSectionName[],
  stored: FormValues,
): void {
  for (const name of listFieldsOutsideFileSections(cards)) body[name] = String(stored[name] ?? '')
}
