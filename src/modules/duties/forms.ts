// What the forms of this module share.
import type {Deps, Translate} from '#core'
import {type Crumb, type Ctx, field, formGroup, type Routes} from '#web'
import {itemPath} from './duty.ts'
import {type OpenedItem, openedItem} from './year/opened.ts'

/** The forms below a year or an item. @param messages where the labels of their fields are */
export const dutyForms = (router: Routes, deps: Deps, messages: 'duty' | 'dutyItem') =>
  formGroup<{above: Crumb[]}>(router, deps, {messages, above: ({above}) => above})

export const reasonFields = (extras?: {help: string; values?: {title: string}}) => ({
  reason: field.textarea(2000, extras),
})

export const saved = () => ({key: 'dutyItem.said'})

/** The part of a form that puts it at the address of an item. */
export const ofItem = (deps: Deps, name: string, action: 'answer' | 'edit') => ({
  path: `${itemPath(':id')}/${name}`,
  load: (ctx: Ctx) => openedItem(ctx, deps, action),
  version: ({item}: OpenedItem) => item.version,
  page: ({item}: OpenedItem, t: Translate) => ({
    title: t(`dutyItem.way.${name}`),
    lead: `${item.code} ${item.title}`,
    verb: t('dutyItem.save'),
  }),
  flash: saved,
})
