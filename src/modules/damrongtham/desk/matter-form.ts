// What the forms below the page of a matter share.
import {z} from 'zod'
import type {Deps, Translate} from '#core'
import {field, formGroup, type Routes} from '#web'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'

export const below = (id: string, name: string): string => `${matterPath(id)}/${name}`

/** A form's name is the prefix of its messages `title`, `lead`, `submit` and `said`. */
export const matterForms = (router: Routes, deps: Deps, messages: string) =>
  formGroup<MatterTable>(router, deps, {
    messages,
    keyOf: (name) => name,
    load: (ctx) => openMatter(ctx, deps, 'edit'),
    above: matterCrumbs,
    back: ({id}) => matterPath(id),
  })

/** For a form whose button repeats its title. */
export const titled = (key: string, t: Translate) => ({title: t(key), verb: t(key)})

/** For a form that names its matter before its own lead. */
export const leadAbout = (key: string) => (matter: MatterTable, t: Translate) => ({
  lead: `${matter.title} · ${t(`${key}.lead`)}`,
})

export const reasonField = field.text(500, {label: 'desk.field.reason', help: 'desk.help.reason'})

/** The true date of an act that moves a matter in the reports. */
export const actDayField = (label: string) => field.actDay({label, help: 'desk.help.actDay', optional: true})

/** Ticked ids. The form's `widgets` gives the options, and its action checks them. */
export const tickedIds = (label: string) =>
  field.custom(
    {kind: 'checkboxes', label, optional: true},
    z.custom<string | string[] | undefined>().transform((ids) => [ids ?? []].flat()),
  )

/** An action finds its own problems. A form asks for them only when a wrong field keeps the action from running. */
export const hasWrongField = (input: object): boolean => Object.values(input).includes(undefined)

/** The page of a form that corrects or withdraws the entry that `about` names. Its lead is `centreCorrection.lead.<name>`. */
export const correctionPage = (verb: 'correct' | 'withdraw', name: string, about: string, t: Translate) => ({
  ...titled(`centreCorrection.${verb}`, t),
  lead: `${about} · ${t(`centreCorrection.lead.${name}`)}`,
  ...(verb === 'withdraw' && {grave: true as const}),
})
