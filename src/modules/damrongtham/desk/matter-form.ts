// Shared fields and options for the forms under a matter's path.
import {z} from 'zod'
import type {Deps, Translate} from '#core'
import {field, formGroup, type Routes} from '#web'
import {requireMatter} from '../matter/load.ts'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'

export const matterSubpath = (id: string, name: string): string => `${matterPath(id)}/${name}`

/**
 * Creates the form group for a matter's forms. A form's name is the prefix of its messages `title`, `lead`, `submit`
 * and `said`.
 */
export const createMatterFormGroup = (router: Routes, deps: Deps, messages: string) =>
  formGroup<MatterTable>(router, deps, {
    messages,
    keyOf: (name) => name,
    load: (ctx) => requireMatter(ctx, deps, 'edit'),
    above: matterCrumbs,
    back: ({id}) => matterPath(id),
  })

/** Returns page options that use one message as both the form's title and its button label. */
export const buildTitleAndButtonLabels = (key: string, t: Translate) => ({title: t(key), verb: t(key)})

/** Returns page options that put the matter's title before the form's lead text. */
export const prefixIntroWithMatterTitle = (key: string) => (matter: MatterTable, t: Translate) => ({
  lead: `${matter.title} · ${t(`${key}.lead`)}`,
})

export const reasonField = field.text(500, {label: 'desk.field.reason', help: 'desk.help.reason'})

/**
 * Builds a form field for the date on which an action on a matter really took place. That date decides which reporting
 * period includes the matter.
 */
export const matterActionDateField = (label: string) => field.actDay({label, help: 'desk.help.actDay', optional: true})

/** A checkbox field whose values are IDs. The form's `widgets` supplies the options, and its action validates them. */
export const idCheckboxesField = (label: string) =>
  field.custom(
    {kind: 'checkboxes', label, optional: true},
    z.custom<string | string[] | undefined>().transform((ids) => [ids ?? []].flat()),
  )

/**
 * Whether any form field failed to parse, and so is undefined. In that case the form's action does not run, so the form
 * must run the action's validation itself.
 */
export const hasFormFieldParseFailure = (input: object): boolean => Object.values(input).includes(undefined)

/**
 * Builds the title, button label and introduction of a form that corrects or withdraws a record. The introduction is
 * `about`, which describes the record, followed by the message `centreCorrection.lead.<name>`.
 */
export const buildCorrectionFormLabels = (verb: 'correct' | 'withdraw', name: string, about: string, t: Translate) => ({
  ...buildTitleAndButtonLabels(`centreCorrection.${verb}`, t),
  lead: `${about} · ${t(`centreCorrection.lead.${name}`)}`,
  ...(verb === 'withdraw' && {grave: true as const}),
})
