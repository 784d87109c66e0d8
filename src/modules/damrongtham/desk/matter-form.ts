// A form about one matter, at an address below its page.

import type {Deps} from '#core'
import {type Ctx, type FieldDefinition, type FormState, type FormValues, formPage, show, translatorFor} from '#web'
import {matterCrumbs, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'

export const below = (id: string, name: string): string => `${matterPath(id)}/${name}`

export const reasonField: FieldDefinition = {
  name: 'reason',
  kind: 'text',
  label: 'desk.field.reason',
  help: 'desk.help.reason',
  max: 500,
}

type Form = {name: string; fields: FieldDefinition[]; values?: FormValues; version?: number; grave?: true}

/** Its words are `desk.<name>.title` and `.lead`. */
export function showMatterForm(ctx: Ctx, deps: Deps, matter: MatterTable, formState: FormState, form: Form): void {
  const t = translatorFor(ctx)
  const {name, fields, values = {}, ...more} = form
  const place = {
    title: t(`desk.${name}.title`),
    above: matterCrumbs(matter, t),
    lead: t(`desk.${name}.lead`),
    verb: t(`desk.${name}.title`),
    action: below(matter.id, name),
    back: matterPath(matter.id),
    ...more,
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values as FormState['values']), formState.status)
}
