// What the parts of the work on personal data share: their address, and their place on its first page.
import type {FieldDefinition} from '../platform/http/form.ts'
import type {Crumb} from '../platform/http/page.ts'
import type {Lang, Translate} from '../platform/messages/index.ts'
import type {Parts} from '../platform/slice.ts'
import type {Caller} from '../platform/work.ts'

export const privacyAddress = '/duties/privacy'

export const privacyCrumb = (t: Translate): Crumb => ({label: t('privacy.title'), href: privacyAddress})

/** A card of the first page. `items`: what waits there, or further pages. */
export type Card = {
  title: string
  lead: string
  href: string
  items: {label: string; note: string | null; href: string; tone: string}[]
}

/** Null for a reader who may see nothing of it. */
export type CardFor = (parts: Parts, caller: Caller, lang: Lang) => Promise<Card | null>

export type Recorded = {id: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

/** Makes fields whose labels are `<words>.field.<name>`; `help: true` is `<words>.help.<name>`. */
export const fieldsIn =
  (words: string) =>
  (
    name: string,
    kind: FieldDefinition['kind'],
    {help, ...more}: Partial<Omit<FieldDefinition, 'help'>> & {help?: true} = {},
  ): FieldDefinition => ({
    name,
    kind,
    label: `${words}.field.${name}`,
    ...(help && {help: `${words}.help.${name}`}),
    ...more,
  })

export const optionsOf = (values: readonly string[], words: string, t: Translate) =>
  values.map((value) => ({value, label: t(`${words}.${value}`)}))
