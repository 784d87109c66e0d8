// The path, breadcrumb and overview card types shared by all parts of the personal data module.

import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Crumb} from '#web'

export const privacyPath = '/duties/privacy'

export const privacyCrumb = (t: Translate): Crumb => ({label: t('privacy.title'), href: privacyPath})

/** A card on the personal data overview page. `items` are pending tasks or links to further pages. */
type Card = {
  title: string
  lead: string
  href: string
  items: {label: string; note: string | null; href: string; tone: string}[]
}

/** Builds a card for the overview page. Returns null if the caller may not see the card's records. */
export type PrivacyCardBuilder = (deps: Deps, caller: Caller, lang: Lang) => Promise<Card | null>

export type PrivacyRecordColumns = {
  id: string
  unitId: string
  recordedAt: string
  recordedByName: string
  version: number
}

/** Names the letters about personal data in a delegation order. */
export const privacyDelegableDocuments = {matter: 'privacy-letters', label: 'privacy.delegableDocuments'}
