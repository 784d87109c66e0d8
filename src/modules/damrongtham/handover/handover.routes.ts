import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {formatDay} from '#thai'
import {type Ctx, type Routes, show, translatorFor} from '#web'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {createMatterFormGroup, hasFormFieldParseFailure, prefixIntroWithMatterTitle} from '../desk/matter-form.ts'
import {matterCrumbs, matterNumber, matterPath, matterStateBadge, matterSubject} from '../matter/matter.ts'
import {translateToThai} from '../notification/notification.ts'
import {validateMatterActionDate} from '../report/timeline.store.ts'
import {handOverMatter, handoverFields} from './handover.actions.ts'
import {findHandedOverMatter} from './handover.store.ts'
import {handoverPath} from './handover.ts'

export function handoverRoutes(router: Routes, deps: Deps): void {
  const form = createMatterFormGroup(router, deps, 'handover')
  form('handover', {
    path: handoverPath(':id'),
    fields: handoverFields,
    values: async ({id}) => ({named: (await listMatterAccessExclusions(deps.db, id)).flatMap(({post}) => post ?? [])}),
    version: ({version}) => version,
    page: (matter, t) => ({...prefixIntroWithMatterTitle('handover')(matter, t), grave: true}),
    check: (input, matter) =>
      hasFormFieldParseFailure(input)
        ? validateMatterActionDate({db: deps.db, today: deps.clock.today()}, matter, 'handedOn', input.handedOn)
        : [],
    run: (tx, {id}, input, {version}) => handOverMatter(tx, deps, id, {...input, version}),
  })
  router.get(`${handoverPath(':id')}/print`, (ctx) => showHandoverRecord(ctx, deps))
}

/**
 * Finds the matter in the URL if it was handed over to HR and the user is on the centre's staff. Other users with read
 * access to matters get nothing, because one of them might be the official whom the complaint accuses.
 */
async function findForCentreStaff({state: {caller}, params}: Ctx, {db}: Deps) {
  return canSome(caller.ability, 'edit', matterSubject)
    ? findHandedOverMatter(db, caller.ability, String(params.id))
    : undefined
}

/**
 * Renders the placeholder page of a matter that was handed over to HR.
 * @returns false if the user can see no such handed-over matter
 */
export async function showHandedOverMatter(ctx: Ctx, deps: Deps): Promise<boolean> {
  const matter = await findForCentreStaff(ctx, deps)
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
    badge: matterStateBadge({state, outcome: null}, t),
    receivedOn,
    toldOn,
    record: matter.handedOn && `${handoverPath(id)}/print`,
  })
  return true
}

async function showHandoverRecord(ctx: Ctx, deps: Deps): Promise<void> {
  const matter = await findForCentreStaff(ctx, deps)
  if (!matter?.handedOn) throw notFound()
  await showDocument(ctx, deps, 'damrongtham/handover/print', {
    title: translateToThai('handover.record'),
    crumbs: [],
    back: matterPath(matter.id),
    number: matterNumber(matter),
    received: formatDay(matter.receivedOn, 'th', 'long'),
    handed: formatDay(matter.handedOn, 'th', 'long'),
    handedBy: matter.handedBy,
  })
}
