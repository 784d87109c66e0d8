// A personnel file's page is divided into cards, such as contact details. The `?card=` parameter limits the correction
// form to the fields of the named cards.
import type {Problem} from '#lib'
import type {FormValues} from '#web'
import {officialPath} from '../official.ts'
import type {OfficialFormBody} from './form.ts'
import {fieldNamesByFileCard} from './official.fields.ts'

export type PersonnelFileCard = keyof typeof fieldNamesByFileCard

const allCards = Object.keys(fieldNamesByFileCard) as PersonnelFileCard[]

export const fileCardCorrectionPath = (officialId: string, card: PersonnelFileCard): string =>
  `${officialPath(officialId)}/correction?card=${card}`

/**
 * Parses the comma-separated `card` parameter into the cards to show; an empty list means the whole form. A card with a
 * validation problem is added, so that the user can correct the field.
 */
export function listFileCardsToEdit(
  parameter: string | undefined,
  problems: readonly Problem[] = [],
): PersonnelFileCard[] {
  const cards = (parameter ?? '').split(',').flatMap((name) => allCards.filter((card) => card === name))
  if (cards.length === 0) return []
  for (const {field} of problems) {
    const holders = allCards.filter((card) => fieldNamesByFileCard[card].includes(field))
    if (!holders.some((card) => cards.includes(card))) cards.push(...holders.slice(0, 1))
  }
  return [...new Set(cards)]
}

/** The names of the fields that the form for these cards leaves out. */
export function listFieldsOutsideCards(cards: readonly PersonnelFileCard[]): string[] {
  if (cards.length === 0) return []
  const inside = cards.flatMap((card) => fieldNamesByFileCard[card])
  return Object.values(fieldNamesByFileCard)
    .flat()
    .filter((name) => !inside.includes(name))
}

/**
 * Fills the request body with stored values for the fields outside the edited cards, so that a partial personnel form
 * can be validated like the full form.
 */
export function fillOmittedCardFields(
  body: OfficialFormBody,
  cards: readonly PersonnelFileCard[],
  stored: FormValues,
): void {
  for (const name of listFieldsOutsideCards(cards)) body[name] = String(stored[name] ?? '')
}
