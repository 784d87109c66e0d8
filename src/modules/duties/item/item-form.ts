// A form at the address of an item.

import {type Deps, type Reader, type Tx, transact} from '#core'
import {type Ctx, callerOf, type FieldDefinition, type FormRoute, type FormValues, formPage, show} from '#web'
import {itemPath} from '../duty.ts'
import {doubted} from '../list/doubt.ts'
import {works} from '../works.ts'
import {openedItem} from '../year/opened.ts'

export type Opened = Awaited<ReturnType<typeof openedItem>>

type ItemForm = {
  /** The end of its address, and the name of its words. */
  name: string
  below?: string
  by: 'answer' | 'edit'
  form(opened: Opened, ctx: Ctx): Promise<{fields: FieldDefinition[]; values?: FormValues}>
  act(tx: Tx, opened: Opened, ctx: Ctx): Promise<unknown>
}

export const itemForm = (deps: Deps, {name, below = '', by, form, act}: ItemForm): FormRoute => ({
  path: `${itemPath(':id')}/${name}${below}`,
  async show(ctx, formState) {
    const opened = await openedItem(ctx, deps, by)
    const {item, duty, t, above} = opened
    const {fields, values} = await form(opened, ctx)
    const place = {
      title: t(`dutyItem.way.${name}`),
      above,
      lead: `${item.code} ${item.title}`,
      verb: t('dutyItem.save'),
      action: ctx.path,
      back: itemPath(item.id),
      version: item.version,
    }
    const page = formPage(place, fields, formState, t, values)
    show(ctx, deps, 'form', fields.some(({name}) => name === 'met') ? doubted(page, duty, t) : page, formState.status)
  },
  async submit(ctx) {
    const opened = await openedItem(ctx, deps, by)
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      await act(tx, opened, ctx)
      return itemPath(opened.item.id)
    })
    return {location, flash: {key: 'dutyItem.said'}}
  },
})

export const hasOwnAnswer = async (db: Reader, {duty, item}: Opened): Promise<boolean> =>
  item.listed === 1 && Boolean(await works[item.kind]?.ownAnswer?.(db, duty))

export const reasonField: FieldDefinition = {
  name: 'reason',
  kind: 'textarea',
  label: 'dutyItem.field.reason',
  max: 2000,
}
