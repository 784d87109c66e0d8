import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {categories, desks} from '#modules/integrity'
import {showDocument} from '#services/documents'
import {formatDay} from '#thai'
import {
  type Ctx,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {barsOf} from '../concern/concern.store.ts'
import {matterCrumbs, matterNumber, matterPath, matterSubject, stateBadge} from '../matter/matter.ts'
import {changeMatter, openMatter} from '../matter/opened.ts'
import {placeAt, worded} from '../telling/telling.form.ts'
import {thai} from '../telling/telling.ts'
import {handOver} from './handover.actions.ts'
import {handedOver} from './handover.store.ts'
import {handoverInput, handoverPath} from './handover.ts'

export function handoverRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: handoverPath(':id'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) =>
      changeMatter(ctx, deps, 'handover.said', (tx, id) =>
        handOver(tx, deps, id, readForm(handoverInput, ctx.state.body)),
      ),
  })
  router.get(`${handoverPath(':id')}/print`, (ctx) => showRecord(ctx, deps))
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const fields: FieldDefinition[] = [
    {name: 'against', kind: 'textarea', label: 'handover.against', help: 'handover.againstHelp', max: 1000, rows: 2},
    {
      name: 'category',
      kind: 'radios',
      label: 'docket.field.category',
      options: worded('docket.category', categories, t),
    },
    {
      name: 'named',
      kind: 'checkboxes',
      label: 'intake.field.named',
      help: 'intake.help.named',
      optional: true,
      options: worded('docket.desk', desks, t),
    },
  ]
  const place = {...placeAt(matter, 'handover', handoverPath(matter.id), t), grave: true} as const
  const named = (await barsOf(deps.db, matter.id)).flatMap(({post}) => post ?? [])
  show(ctx, deps, 'form', formPage(place, fields, formState, t, {named}), formState.status)
}

/** For the centre's own people: one who only reads matters may be the one it is against. */
async function known({state: {caller}, params}: Ctx, {db}: Deps) {
  return canSome(caller.ability, 'edit', matterSubject) ? handedOver(db, caller.ability, String(params.id)) : undefined
}

/** In place of the matter's page. @returns false unless it was handed over */
export async function showHandedOver(ctx: Ctx, deps: Deps): Promise<boolean> {
  const matter = await known(ctx, deps)
  const t = translatorFor(ctx)
  if (!matter) return false
  const {id, receivedOn, toldOn} = matter
  const number = matterNumber(matter)
  const state = 'handed-over' as const
  show(ctx, deps, 'damrongtham/handover/show', {
    id,
    number,
    state,
    title: t('matter.title', {number}),
    crumbs: matterCrumbs(matter, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    badge: stateBadge({state, outcome: null}, t),
    receivedOn,
    toldOn,
    record: matter.handedOn && `${handoverPath(id)}/print`,
  })
  return true
}

async function showRecord(ctx: Ctx, deps: Deps): Promise<void> {
  const matter = await known(ctx, deps)
  if (!matter?.handedOn) throw notFound()
  await showDocument(ctx, deps, 'damrongtham/handover/print', {
    title: thai('handover.record'),
    crumbs: [],
    back: matterPath(matter.id),
    number: matterNumber(matter),
    received: formatDay(matter.receivedOn, 'th', 'long'),
    handed: formatDay(matter.handedOn, 'th', 'long'),
    handedBy: matter.handedBy,
  })
}
