// What the parts of the work on personal data share: their address, and their place on its first page.

import type {Caller, Deps, Translate} from '#core'
import type {Lang} from '#thai'
import type {Crumb} from '#web'

export const privacyPath = '/duties/privacy'

export const privacyCrumb = (t: Translate): Crumb => ({label: t('privacy.title'), href: privacyPath})

/** A card of the first page. `items`: what waits there, or further pages. */
type Card = {
  title: string
  lead: string
  href: string
  items: {label: string; note: string | null; href: string; tone: string}[]
}

/** Null for a reader who may see nothing of it. */
export type CardFor = (deps: Deps, caller: Caller, lang: Lang) => Promise<Card | null>

export type Recorded = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}
