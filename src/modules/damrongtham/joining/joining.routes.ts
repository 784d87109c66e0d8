import type {Deps} from '#core'
import {type Ctx, type FieldDefinition, type FormState, formRoute, type Routes, translatorFor} from '#web'
import {below, reasonField, showMatterForm} from '../desk/matter-form.ts'
import {similarTo} from '../list/alike.ts'
import {briefly} from '../list/list.page.ts'
import {ofPerson} from '../list/list.store.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {joinMatters, mayBeJoined, mostJoined, partMatter} from './joining.actions.ts'

export function joiningRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: below(':id', 'joining'),
    show: (ctx, formState) => showJoining(ctx, deps, formState),
    async submit(ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      return changeMatter(ctx, deps, 'desk.said.joined', (tx) => joinMatters(tx, matter, ctx.state.body))
    },
  })
  formRoute(router, {
    path: below(':id', 'parting'),
    show: async (ctx, formState) =>
      showMatterForm(ctx, deps, await openMatter(ctx, deps, 'edit'), formState, {
        name: 'parting',
        fields: [reasonField],
      }),
    submit: (ctx) => changeMatter(ctx, deps, 'desk.said.parted', (tx, id) => partMatter(tx, id, ctx.state.body)),
  })
}

/** Offers the same person's matters and similar ones; those that are both are ticked. */
async function showJoining(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const {db} = deps
  const {caller, lang} = ctx.state
  const his =
    matter.petitionerKind === 'secret'
      ? []
      : await ofPerson(db, caller.ability, await petitionerOf(db, matter.id), mostJoined)
  const similar = await similarTo(db, caller.ability, matter, mostJoined)
  const isHis = new Set(his.map(({id}) => id))
  const isSimilar = new Set(similar.map(({id}) => id))
  const options = [...new Map([...his, ...similar].map((row) => [row.id, row])).values()]
    .filter((row) => row.id !== matter.id && mayBeJoined(row))
    .slice(0, mostJoined)
    .map(briefly(lang))
    .map(({id, label, note}) => ({value: id, label, help: isHis.has(id) ? `${t('desk.joining.his')} · ${note}` : note}))
  const offered: FieldDefinition = {
    name: 'ids',
    kind: 'checkboxes',
    label: 'desk.field.offered',
    optional: true,
    options,
  }
  const numbers: FieldDefinition = {
    name: 'numbers',
    kind: 'text',
    label: 'desk.field.numbers',
    help: 'desk.help.numbers',
    optional: options.length > 0,
  }
  showMatterForm(ctx, deps, matter, formState, {
    name: 'joining',
    fields: options.length > 0 ? [offered, numbers] : [numbers],
    values: {ids: options.map(({value}) => value).filter((id) => isHis.has(id) && isSimilar.has(id))},
  })
}
