// Loads the duty year or item whose ID is in the URL, and checks the user's permissions.
import {type Ability, type Action, can, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, translatorFor} from '#web'
import {duties, dutyById, dutyItems, formatDutyYearName} from '../duty.store.ts'
import {
  type DutyKind,
  type DutyTable,
  dutiesPath,
  dutyItemPath,
  dutyItemSubject,
  dutyPath,
  dutySubject,
} from '../duty.ts'
import type {DutyPageContext, DutySection} from '../kind-hooks.ts'

type DutySubject = 'Duty' | 'DutyItem'

function buildPageContext(
  ctx: Ctx,
  deps: Deps,
  duty: DutyTable,
  allows: (action: Action<DutySubject>) => boolean,
  action: Action<DutySubject>,
) {
  if (!allows(action)) throw forbidden()
  const {caller, lang} = ctx.state
  const may = {keep: !duty.closedOn && allows('edit'), answer: !duty.closedOn && allows('answer')}
  const t = translatorFor(ctx)
  const seesYear = can(caller.ability, 'read', dutySubject, duty)
  const above = [
    {label: t('duty.many'), href: `${dutiesPath}?year=${duty.fiscalYear}`},
    {label: formatDutyYearName(duty, t), href: dutyPath(duty.id)},
  ]
  return {...({deps, caller, duty, may, lang, t} satisfies DutyPageContext), above: seesYear ? above : []}
}

const createPermissionCheck = (ability: Ability, subject: DutySubject, row: object) => (action: Action<DutySubject>) =>
  can(ability, action, subject, row)

/**
 * Loads the duty year in the URL, even if it was destroyed. `kind` restricts it to one type of duty. The result's
 * `above` holds the breadcrumbs for its subpages.
 * @throws Refusal not-found; forbidden
 */
export async function requireDutyYearIncludingDestroyed(
  ctx: Ctx,
  deps: Deps,
  action: Action<DutySubject> = 'read',
  kind?: DutyKind,
) {
  const {ability} = ctx.state.caller
  const duty = await duties.one(deps.db, ability, String(ctx.params.id))
  if (!duty || (kind && duty.kind !== kind)) throw notFound()
  return buildPageContext(ctx, deps, duty, createPermissionCheck(ability, dutySubject, duty), action)
}

/**
 * Loads the record of one duty in one fiscal year, by the ID in the URL. Throws not-found if its data has been
 * destroyed, because a destroyed year has no subpages.
 */
export async function requireDutyYear(...args: Parameters<typeof requireDutyYearIncludingDestroyed>) {
  const read = await requireDutyYearIncludingDestroyed(...args)
  if (read.duty.destroyedOn) throw notFound()
  return read
}

export async function requireDutyItem(ctx: Ctx, deps: Deps, action: Action<DutySubject> = 'read', kind?: DutyKind) {
  const {ability} = ctx.state.caller
  const item = await dutyItems.one(deps.db, ability, String(ctx.params.id))
  if (!item || (kind && item.kind !== kind)) throw notFound()
  const read = buildPageContext(
    ctx,
    deps,
    await dutyById(deps.db, item.dutyId),
    createPermissionCheck(ability, dutyItemSubject, item),
    action,
  )
  return {...read, item, above: [...read.above, {label: item.code, href: dutyItemPath(item.id)}]}
}

export type DutyYearContext = Awaited<ReturnType<typeof requireDutyYear>>
export type DutyItemContext = Awaited<ReturnType<typeof requireDutyItem>>

export function buildDutySectionsModel(
  {main = [], aside = [], ways: links = [], leads}: DutySection = {},
  own: DutySection['ways'] = [],
) {
  const all = [...links, ...own.map((link) => (leads ? {...link, next: false} : link))]
  return {sections: {main, aside}, next: all.filter(({next}) => next), otherWays: all.filter(({next}) => !next)}
}
